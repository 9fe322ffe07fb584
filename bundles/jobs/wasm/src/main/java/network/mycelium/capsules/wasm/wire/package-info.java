/// The messages between the node and its child processes.
package network.mycelium.capsules.wasm.wire;
