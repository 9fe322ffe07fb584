/// Measures standard containers and virtual machines on a network, beside the same by hand.
package network.mycelium.bench.containers;
