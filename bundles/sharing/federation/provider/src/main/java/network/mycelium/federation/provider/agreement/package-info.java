/// This network's agreements: reading, signing and storing them.
package network.mycelium.federation.provider.agreement;
