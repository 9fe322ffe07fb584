/// Stores, syncs and queries capsules, and provides their commands.
package network.mycelium.capsules.provider.capsule;
