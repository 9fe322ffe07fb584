package network.mycelium.identity.provider.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mycelium.identity.provider.membership.LeaveRecord;
import network.mycelium.identity.provider.membership.PendingJoin;
import network.mycelium.node.health.HealthCheck;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Checks that the network accepts this node, that no key runs twice, and that certificates are renewed in time.
@Component(immediate = true)
public final class MembershipCheck implements HealthCheck {
    /// How long loading the network's documents may take after a start.
    private static final Duration STARTUP = Duration.ofMinutes(3);

    private final Path directory;
    private final long started = System.nanoTime();

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile MembershipMonitor monitor;

    @Activate
    public MembershipCheck(BundleContext context) {
        this.directory = Path.of(context.getProperty("mycelium.home"), "state", "network");
    }

    @Override
    public String name() {
        return "membership";
    }

    @Override
    public Finding look() throws IOException {
        MembershipMonitor there = monitor;
        if (there != null) {
            Finding found = MembershipProblems.of(there.report(), Instant.now());
            // No problem by itself: each kind of data reports what it cannot recover.
            return there.rolledBack()
                    .map(time -> new Finding(
                            found.detail() + "; this node's disk went back in time, noticed at " + time,
                            found.problems()))
                    .orElse(found);
        }
        if (Files.notExists(directory.resolve("genesis"))) {
            return new Finding(
                    new LeaveRecord(directory).text().orElse("in no network"),
                    new PendingJoin(directory).exists()
                            ? List.of(new Problem(PendingJoin.PROBLEM, PendingJoin.REMEDY))
                            : List.of());
        }
        return new Finding(
                "loading the network",
                System.nanoTime() - started < STARTUP.toNanos()
                        ? List.of()
                        : List.of(new Problem(
                                "this node belongs to a network, but cannot load it from " + directory,
                                "see `node log --level ERROR` for the cause")));
    }
}
