package network.mycelium.containers;

/// A replica that its node has announced. A node announces one that is not ready after about two seconds.
///
/// @param name such as `web-2`; during an update, two revisions may have the same
/// @param node the peer ID of its node
/// @param address its own IP address; empty if it has none
/// @param ready whether it receives connections
/// @param revision of the deployment that it was created from
/// @since 1.1
public record ReplicaStatus(String name, String node, String address, boolean ready, long revision) {}
