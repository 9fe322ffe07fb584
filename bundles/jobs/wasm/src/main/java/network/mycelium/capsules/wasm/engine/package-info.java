/// The child processes, which compile and run modules with Endive. The node loads none of these classes.
package network.mycelium.capsules.wasm.engine;
