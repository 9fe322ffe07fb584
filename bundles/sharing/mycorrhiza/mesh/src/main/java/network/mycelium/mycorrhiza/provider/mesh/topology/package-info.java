/// Cards, links and the map.
package network.mycelium.mycorrhiza.provider.mesh.topology;
