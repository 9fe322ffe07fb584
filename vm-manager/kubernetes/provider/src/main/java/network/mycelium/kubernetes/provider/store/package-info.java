/// The signed objects in the primary spore.
package network.mycelium.kubernetes.provider.store;
