/// Health checks of containers.
package network.mycelium.containers.runtime.health;
