package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Connects the network namespaces of containers to a bridge.
///
/// @param mac of the bridge
record Cables(Tools tools, Names names, Rules rules, String mac) {
    private static final System.Logger LOG = System.getLogger(Cables.class.getName());

    /// Creates the namespace and its veth pair. After a failure, the caller removes what exists.
    void connect(Attachment attachment, Subnet range) throws IOException {
        String container = attachment.container();
        boolean isReplica = !attachment.own().equals(attachment.address());
        String namespace = names.namespace(container);
        String cable = names.cable(container);
        String address = attachment.address().getHostAddress();
        // The rule needs no cable, and each of these processes takes its time.
        try (var beside = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> known = beside.submit(() -> {
                tools.nft(rules.know(cable, attachment.address()));
                return null;
            });
            tools.ip(
                    List.of(),
                    "netns add " + namespace,
                    "link add %s type veth peer name eth0 address %s netns %s"
                            .formatted(cable, Names.mac(attachment.address()), namespace),
                    "link set %s master %s alias \"mycelium %s %s%s\""
                            .formatted(
                                    cable,
                                    names.bridge(),
                                    container,
                                    address,
                                    isReplica ? " " + attachment.own().getHostAddress() : ""),
                    "link set %s type bridge_slave isolated on".formatted(cable),
                    "link set %s up".formatted(cable),
                    neighbour(attachment.address()));
            Future<?> translated = beside.submit(() -> {
                if (isReplica) {
                    load(container, Rules.translation(attachment.address(), attachment.own()));
                }
                return null;
            });
            String gateway = attachment.gateway().getHostAddress();
            tools.ip(
                    List.of("-n", namespace),
                    "link set lo up",
                    "addr add %s/%d dev eth0"
                            .formatted(attachment.own().getHostAddress(), isReplica ? 32 : range.prefix()),
                    "link set eth0 up",
                    "neigh replace %s lladdr %s dev eth0 nud permanent".formatted(gateway, mac),
                    "route add default via %s dev eth0 onlink".formatted(gateway));
            await(translated);
            await(known);
        }
    }

    /// Cuts a container off whenever the host lacks the node's rules.
    void failClosed(String container) {
        try {
            load(container, Rules.FAIL_CLOSED);
        } catch (IOException e) {
            // A kernel may lack the egress hook. The host's rules confine the container all the same.
            LOG.log(Level.WARNING, "A flush of the firewall would not cut {0} off: {1}", container, e.getMessage());
        }
    }

    /// Loads rules in the namespace of a container.
    private void load(String container, String own) throws IOException {
        tools.run(own, List.of("ip", "netns", "exec", names.namespace(container), "nft", "-f", "-"));
    }

    /// A container that has only its replica's address cannot take part in ARP.
    String neighbour(InetAddress address) {
        return "neigh replace %s lladdr %s dev %s nud permanent"
                .formatted(address.getHostAddress(), Names.mac(address), names.bridge());
    }

    private static void await(Future<?> step) throws IOException {
        try {
            step.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while attaching a container to the network", e);
        }
    }
}
