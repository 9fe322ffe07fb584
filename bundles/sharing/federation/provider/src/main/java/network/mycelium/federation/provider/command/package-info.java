/// The `federation` commands.
package network.mycelium.federation.provider.command;
