/// The component `mesh`.
package network.mycelium.mycorrhiza.provider.mesh;
