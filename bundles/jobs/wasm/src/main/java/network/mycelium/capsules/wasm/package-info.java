/// The component `wasm`.
package network.mycelium.capsules.wasm;
