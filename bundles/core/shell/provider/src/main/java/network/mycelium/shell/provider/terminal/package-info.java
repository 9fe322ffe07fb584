/// Reading lines from a terminal, and writing to it.
package network.mycelium.shell.provider.terminal;
