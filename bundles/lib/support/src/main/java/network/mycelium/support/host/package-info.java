/// What the host has and uses.
package network.mycelium.support.host;
