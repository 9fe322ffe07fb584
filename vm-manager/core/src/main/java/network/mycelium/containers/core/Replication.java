package network.mycelium.containers.core;

import java.util.OptionalInt;

/// How the replicas of a deployment differ, and how many of them a node takes.
///
/// @param stateful whether each replica is an instance with its own name, address and volumes
/// @param ordinal of one stateful replica, from 0; empty in the deployment as a whole
/// @param perNode the most replicas on one node; 0 if the deployment sets no limit
public record Replication(boolean stateful, OptionalInt ordinal, int perNode) {}
