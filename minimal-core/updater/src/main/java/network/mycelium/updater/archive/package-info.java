/// The signed archive of a distribution: how it travels as bundles, and how it is verified and unpacked.
package network.mycelium.updater.archive;
