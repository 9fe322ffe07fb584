package network.mycelium.containers.core;

import java.util.List;

/// How a connection to the service's address finds a container.
///
/// @param selection which containers come into question
/// @param balance which of these takes the next connection
/// @param failover what happens when it cannot
/// @param retries after nobody could be reached
/// @param proxyProtocol whether the program is told the client's address by the PROXY protocol, version 2
/// @param replicas those that differ from the others
public record Endpoint(
        Selection selection,
        Balance balance,
        Failover failover,
        int retries,
        double retrySeconds,
        boolean proxyProtocol,
        List<Share> replicas) {
    /// What one replica takes.
    ///
    /// @param number of the replica, from 1
    /// @param weight its share of the connections, against 1 for others
    /// @param ports names of those that go to no replica that does not name them, by [Selection#OPERATION_SPECIFIC]
    public record Share(int number, int weight, List<String> ports) {}

    /// The share of a replica, by its number.
    public int weight(int number) {
        return replicas.stream()
                .filter(one -> one.number == number)
                .mapToInt(Share::weight)
                .findFirst()
                .orElse(1);
    }

    /// Whether a replica takes connections to the port of that name, by [Selection#OPERATION_SPECIFIC].
    public boolean takes(int number, String port) {
        List<Share> naming =
                replicas.stream().filter(one -> one.ports.contains(port)).toList();
        return naming.isEmpty() || naming.stream().anyMatch(one -> one.number == number);
    }

    public enum Selection {
        ROUND_ROBIN,
        LATENCY_BASED,
        LOAD_BASED,
        OPERATION_SPECIFIC
    }

    public enum Balance {
        ROUND_ROBIN,
        WEIGHTED_ROUND_ROBIN,
        LEAST_CONNECTIONS,
        LATENCY_BASED
    }

    public enum Failover {
        IMMEDIATE,
        GRACEFUL,
        WAIT_AND_RETRY
    }
}
