/// WASI preview 1 over files in memory. No call reads anything from the host.
package network.mycelium.capsules.wasm.wasi;
