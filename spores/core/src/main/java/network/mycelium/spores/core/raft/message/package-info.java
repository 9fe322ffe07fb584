/// The messages between Raft members, and the encoding of messages and journal records (`raft.proto`).
package network.mycelium.spores.core.raft.message;
