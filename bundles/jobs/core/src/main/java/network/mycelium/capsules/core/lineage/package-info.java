/// The rules and traversals of the links between capsules.
package network.mycelium.capsules.core.lineage;
