/// The socket by which programs on this machine give commands.
package network.mycelium.shell.provider.control;
