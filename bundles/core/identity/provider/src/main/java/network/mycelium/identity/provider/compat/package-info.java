/// Upgrades a network of format 1.
package network.mycelium.identity.provider.compat;
