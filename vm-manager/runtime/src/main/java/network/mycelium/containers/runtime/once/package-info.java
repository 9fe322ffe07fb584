/// Containers that run once, stream their output, and end with the node's process.
package network.mycelium.containers.runtime.once;
