package network.mycelium.containers.network;

import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;

/// One container of a service.
///
/// @param name of this replica alone, such as `nginx-2`: a replica that takes its place elsewhere has the same
/// @param node where it runs
/// @param container its own address on its node's bridge; only there anybody knows it
/// @param address where this replica alone is reached on every node; empty if it has none
/// @param serving whether it is up and its probes say so
/// @param revision of the deployment that it was made from
/// @param load of its node, from 0 to 1
/// @param weight its share where [EndpointPolicy.Balance#WEIGHTED_ROUND_ROBIN] counts, 1 at least
/// @param operations names of ports that it takes under [EndpointPolicy.Selection#OPERATION_SPECIFIC]; empty for all
public record Replica(
        String name,
        String node,
        Optional<InetAddress> container,
        Optional<InetAddress> address,
        boolean serving,
        long revision,
        double load,
        int weight,
        Set<String> operations) {
    /// Stands for all replicas of another network's service.
    public static final Replica IMPORTED = elsewhere("imported", "another network", 0);

    public Replica {
        operations = Set.copyOf(operations);
        if (weight < 1) {
            throw new IllegalArgumentException("The weight of a replica must be at least 1, not " + weight);
        }
    }

    /// A replica that serves, on this node.
    public static Replica here(String name, String node, InetAddress container, long revision) {
        return new Replica(name, node, Optional.of(container), Optional.empty(), true, revision, 0, 1, Set.of());
    }

    /// A replica that serves, on another node.
    public static Replica elsewhere(String name, String node, long revision) {
        return new Replica(name, node, Optional.empty(), Optional.empty(), true, revision, 0, 1, Set.of());
    }

    public boolean isImported() {
        return node.equals(IMPORTED.node);
    }

    public Replica serving(boolean now) {
        return new Replica(name, node, container, address, now, revision, load, weight, operations);
    }
}
