/// Keeps earlier releases from misreading a deployment.
package network.mycelium.containers.core.compat;
