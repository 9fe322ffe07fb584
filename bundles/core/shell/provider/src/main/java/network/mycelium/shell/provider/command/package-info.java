/// Finds, checks, describes and calls the commands of all bundles.
package network.mycelium.shell.provider.command;
