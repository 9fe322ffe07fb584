/// Secrets and configuration: commands for them, and what containers of this node see of them.
package network.mycelium.containers.provider.secret;
