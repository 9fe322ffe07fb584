/// Who may read and write which keys. The protocol and the commands use the same rules.
package network.mycelium.spores.provider.access;
