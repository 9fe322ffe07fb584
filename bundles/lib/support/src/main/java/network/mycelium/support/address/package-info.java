/// Ranges of IP addresses, and from where an address can be reached. Nothing here looks up a name.
package network.mycelium.support.address;
