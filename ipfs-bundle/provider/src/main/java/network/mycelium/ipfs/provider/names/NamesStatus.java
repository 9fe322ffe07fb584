package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import network.mycelium.ipfs.replication.ipns.IpnsRecords;
import network.mycelium.ipfs.replication.mfs.TreeVersion;
import network.mycelium.ipfs.replication.mfs.VectorClock;
import network.mycelium.ipfs.replication.sync.NameSync;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The health and the metrics of IPNS names and the mutable file system.
@Component
public final class NamesStatus implements HealthCheck, MetricSource {
    /// How long changes may wait for their first replica.
    private static final Duration LAG = Duration.ofSeconds(60);

    private final IpfsNames names;
    private final LongSupplier nanos;
    /// The changes that lacked a replica at an earlier check, and the time of that check.
    private Optional<VectorClock> waiting = Optional.empty();

    private long since;

    @Activate
    public NamesStatus(@Reference IpfsNames names) {
        this(names, System::nanoTime);
    }

    NamesStatus(IpfsNames names, LongSupplier nanos) {
        this.names = names;
        this.nanos = nanos;
    }

    @Override
    public String name() {
        return "ipfs names";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        IpnsRecords records = names.names().records();
        names.keyDamage().stream()
                .limit(1)
                .forEach(why -> problems.add(new Problem(
                        "IPNS keys may be missing: " + why, "compare `ipfs key list` with a backup, and import them")));
        if (records.isFull()) {
            problems.add(new Problem(
                    "the store of IPNS records is full",
                    "publish unused names with a short --lifetime, and remove their keys"));
        }
        names.names()
                .keys()
                .active()
                .forEach((label, key) -> records.newest(key.name())
                        .filter(_ -> records.valid(key.name()).isEmpty())
                        .ifPresent(record -> problems.add(new Problem(
                                "the name of the key %s expired at %s, and was not renewed"
                                        .formatted(label, record.expires()),
                                "see `node log` for the cause, and publish it again"))));
        String detail = "%d names".formatted(records.count());
        try {
            TreeVersion version = names.files().replica().current();
            detail += ", files at " + version.root();
            Optional<NameSync> sync = names.membership().sync();
            if (sync.isPresent()) {
                sync.get()
                        .fetchProblem()
                        .ifPresent(why -> problems.add(new Problem(
                                "this node lacks changes of the file system; " + why,
                                "bring that member back, or raise the setting quota of network.mycelium.ipfs")));
                if (isOverdue(sync.get(), version.clock())) {
                    problems.add(new Problem(
                            "the file system has changes that no other reachable member stores",
                            "`ipfs files flush` shows why; bring the other members back, or revoke lost ones"));
                }
            }
        } catch (IOException e) {
            problems.add(new Problem(e.getMessage(), "check the disk"));
        }
        return new Finding(detail, problems);
    }

    private synchronized boolean isOverdue(NameSync sync, VectorClock now) {
        if (waiting.isEmpty() || sync.isReplicated(waiting.get()) || !sync.hasPartners()) {
            waiting = Optional.of(now).filter(clock -> !sync.isReplicated(clock));
            since = nanos.getAsLong();
        }
        return waiting.isPresent() && nanos.getAsLong() - since > LAG.toNanos();
    }

    @Override
    public List<Metric> read() {
        List<Metric> metrics = new ArrayList<>();
        metrics.add(metric(
                "ipns_records",
                Type.GAUGE,
                "IPNS records on this node.",
                names.names().records().count()));
        metrics.add(metric(
                "files_conflicts_total",
                Type.COUNTER,
                "Conflict copies that this node created.",
                names.files().replica().conflicts()));
        metrics.add(metric(
                "files_unreplicated",
                Type.GAUGE,
                "1 if the file system has changes that no other member is known to store.",
                isUnreplicated() ? 1 : 0));
        return metrics;
    }

    private boolean isUnreplicated() {
        try {
            VectorClock clock = names.files().replica().current().clock();
            return names.membership()
                    .sync()
                    .filter(sync -> !sync.isReplicated(clock))
                    .isPresent();
        } catch (IOException e) {
            // The health check reports the cause.
            return true;
        }
    }

    private static Metric metric(String name, Type type, String help, long value) {
        return new Metric("mycelium_ipfs_" + name, type, help, List.of(new Sample("", Map.of(), (double) value)));
    }
}
