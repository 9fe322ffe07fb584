/// Checks a module, and rewrites it to count fuel and call depth and to give canonical NaNs.
package network.mycelium.capsules.wasm.rewrite;
