/// Confines child JVMs that run others' programs: [Sandbox] in the node, and [Confinement] in the child.
package network.mycelium.support.sandbox;
