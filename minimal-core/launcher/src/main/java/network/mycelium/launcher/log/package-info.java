/// The log of the node, in files and on the terminal.
package network.mycelium.launcher.log;
