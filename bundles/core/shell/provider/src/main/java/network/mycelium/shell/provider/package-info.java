/// The shell: the Gogo shell with its sessions, at the console, from programs, and from other nodes.
package network.mycelium.shell.provider;
