/// What Compose projects use of this node: the caller's files, and the store of secrets.
package network.mycelium.containers.provider.compose;
