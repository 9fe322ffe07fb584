/// Logging in to the containers of this node: `ssh NAME@NODE`.
package network.mycelium.containers.provider.ssh;
