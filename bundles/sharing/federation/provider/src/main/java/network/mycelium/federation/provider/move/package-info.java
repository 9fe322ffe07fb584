/// Moves a member to a federated network, with its key and its audit log.
package network.mycelium.federation.provider.move;
