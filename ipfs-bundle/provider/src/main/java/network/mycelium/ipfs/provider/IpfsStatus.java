package network.mycelium.ipfs.provider;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.provider.Replicas.Pinned;
import network.mycelium.ipfs.replication.PinStatus.State;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.status.StatusLine;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// What the node tells of its content: how much there is, whether there is room, and whether it is whole.
@Component
public final class IpfsStatus implements StatusLine, HealthCheck, MetricSource {
    /// Pins that the health check names one by one.
    private static final int MAX_NAMED = 5;

    private final IpfsNode node;

    // Only in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Replicas replicas;

    @Activate
    public IpfsStatus(@Reference IpfsNode node) {
        this.node = node;
    }

    @Override
    public String name() {
        return "ipfs";
    }

    @Override
    public Object value() {
        return "%s of %s"
                .formatted(
                        Sizes.text(node.blocks().bytes()),
                        Sizes.text(node.blocks().quota()));
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        node.quotaProblem()
                .ifPresent(problem -> problems.add(new Problem(
                        problem
                                + ", so %s hold"
                                        .formatted(Sizes.text(node.blocks().quota())),
                        "set it as in `node config network.mycelium.ipfs quota=10GB`")));
        long bytes = node.blocks().bytes();
        long quota = node.blocks().quota();
        if (bytes > quota / 10 * 9) {
            problems.add(new Problem(
                    "blocks use %s of %s; no more can be stored beyond the quota"
                            .formatted(Sizes.text(bytes), Sizes.text(quota)),
                    "unpin something and run `ipfs gc`, or raise the setting quota of network.mycelium.ipfs"));
        }
        int damaged = node.blocks().quarantined().size();
        if (damaged > 0) {
            problems.add(new Problem(
                    "%d blocks are corrupt".formatted(damaged),
                    "run `ipfs scrub` to repair them from peers, and check the disk"));
        }
        for (String problem : node.blocks().problems()) {
            problems.add(new Problem(problem, "see `ipfs pin ls`, and pin the missing content again"));
        }
        List<Cid> shallow = node.store().pins().withUnknownLinks();
        if (!shallow.isEmpty()) {
            problems.add(new Problem(
                    "%d recursive pins keep only their root, whose codec is unknown; the first is %s"
                            .formatted(shallow.size(), shallow.getFirst()),
                    "pin what it links to separately, then remove the pin and add it again as a direct one"));
        }
        Replicas network = replicas;
        List<Pinned> pins = network != null && network.isSettled() ? network.pins() : List.of();
        List<Pinned> unwell = pins.stream()
                .filter(pin -> pin.state().isProblem() && !network.isBeingReplicated(pin))
                .sorted(Comparator.comparing(Pinned::state).reversed())
                .toList();
        unwell.stream()
                .limit(MAX_NAMED)
                .forEach(pin -> problems.add(new Problem(
                        "the pin %s is %s, %s".formatted(pin.root(), pin.state().text(), pin.reason()),
                        "see `ipfs why %s`; bring its nodes back, add a node with space, or remove the pins of a revoked member with `ipfs pin rm --of NODE`"
                                .formatted(pin.root()))));
        if (unwell.size() > MAX_NAMED) {
            problems.add(new Problem(
                    "%d more pins lack replicas".formatted(unwell.size() - MAX_NAMED), "`ipfs replicas` lists all"));
        }
        long limited = pins.stream().filter(pin -> pin.state() == State.LIMITED).count();
        String note =
                "; %d pins are limited to fewer replicas than their class, see `ipfs replicas`".formatted(limited);
        return new Finding(value() + (limited == 0 ? "" : note), problems);
    }

    @Override
    public List<Metric> read() {
        return List.of(
                gauge(
                        "mycelium_ipfs_blocks",
                        "Blocks stored on this node.",
                        node.blocks().count()),
                gauge(
                        "mycelium_ipfs_bytes",
                        "Disk space that blocks use.",
                        node.blocks().bytes()),
                gauge(
                        "mycelium_ipfs_quota_bytes",
                        "Disk quota for blocks.",
                        node.blocks().quota()),
                gauge(
                        "mycelium_ipfs_peers",
                        "Peers that this node exchanges blocks with.",
                        node.exchange().partners().size()));
    }

    private static Metric gauge(String name, String help, long value) {
        return new Metric(name, Type.GAUGE, help, List.of(new Sample("", Map.of(), (double) value)));
    }
}
