/// Streams between networks, and what the operations on them use.
package network.mycelium.federation.provider.stream;
