/// Runs a verified core in Felix.
package network.mycelium.launcher.framework;
