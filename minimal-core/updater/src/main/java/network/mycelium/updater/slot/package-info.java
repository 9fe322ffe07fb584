/// The two slots in a node's home, and the entries by which the start script chooses one. See docs/formats.md.
package network.mycelium.updater.slot;
