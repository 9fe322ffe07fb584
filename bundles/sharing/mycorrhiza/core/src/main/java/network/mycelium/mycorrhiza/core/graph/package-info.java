/// The map of the network as a graph: paths, attachment, health and shape.
package network.mycelium.mycorrhiza.core.graph;
