package network.mycelium.containers.network.bridge;

import java.net.InetAddress;

/// What a node's network of containers is made of.
///
/// @param node this node; all names of interfaces and rules are derived from it
/// @param services the range of the services' addresses, alike on all nodes
/// @param containers the range from which this node takes a part for its own containers; nodes may take the same
/// @param outward whether containers reach what is outside of this machine
public record NetworkSettings(String node, Subnet services, Subnet containers, boolean outward) {
    /// What a node takes: 1,021 containers, about as many as a bridge has ports.
    static final int PREFIX = 22;
    /// Each node has an address in it, by which its host and its containers speak with virtual machines.
    public static final Subnet NODES = Subnet.parse("10.98.0.0/16");

    public NetworkSettings {
        if (services.overlaps(containers)) {
            throw new IllegalArgumentException(
                    "The address ranges of services and containers must not overlap: %s and %s"
                            .formatted(services, containers));
        }
        if (containers.prefix() > PREFIX) {
            throw new IllegalArgumentException(
                    "The address range of containers must be /%d or larger, not %s".formatted(PREFIX, containers));
        }
    }

    /// Services in 10.96.0.0/16, containers in 10.97.0.0/16, who reach the world.
    public static NetworkSettings of(String node) {
        return new NetworkSettings(node, Subnet.parse("10.96.0.0/16"), Subnet.parse("10.97.0.0/16"), true);
    }

    /// The address of each node to its virtual machines. No service has it, for the first addresses are nobody's.
    public InetAddress router() {
        return services.address(1);
    }
}
