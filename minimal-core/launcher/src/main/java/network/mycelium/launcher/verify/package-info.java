/// Selects the core to boot, and verifies it against its signed manifest.
package network.mycelium.launcher.verify;
