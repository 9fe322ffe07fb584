/// Gogo's language and the commands that Felix operators know. Only the node's own shell has them.
package network.mycelium.shell.provider.script;
