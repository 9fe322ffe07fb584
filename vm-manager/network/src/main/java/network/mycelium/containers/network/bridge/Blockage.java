package network.mycelium.containers.network.bridge;

/// Traffic of containers and VMs that the host's own firewall drops entirely.
///
/// @param traffic its kinds, such as "DNS queries"
/// @param remedy what the host's owner can do, as a request
public record Blockage(String traffic, String remedy) {}
