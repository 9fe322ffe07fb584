package network.mycelium.containers.network.endpoint;

import java.time.Duration;

/// Bounds of a node's endpoints.
///
/// @param node this node, as replicas name it
/// @param connections open at once, those that wait for a replica included; more are reset
/// @param buffers memory for connections that carry much, in bytes
/// @param dialLimit how long a replica may take to accept, before another one is tried; a slow node gets longer
/// @param datagramIdle how long a client of a UDP service may be silent, until it counts as gone
public record EndpointSettings(String node, int connections, long buffers, Duration dialLimit, Duration datagramIdle) {
    public EndpointSettings {
        if (connections < 1 || buffers < 0 || !dialLimit.isPositive() || !datagramIdle.isPositive()) {
            throw new IllegalArgumentException("The connection limit and the timeouts of endpoints must be positive");
        }
    }

    /// 20,000 connections, 16 MiB, two seconds, and one minute.
    public static EndpointSettings of(String node) {
        return new EndpointSettings(node, 20_000, 16 << 20, Duration.ofSeconds(2), Duration.ofMinutes(1));
    }
}
