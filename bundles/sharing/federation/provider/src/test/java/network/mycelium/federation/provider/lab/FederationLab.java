package network.mycelium.federation.provider.lab;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.federation.provider.bridge.Timing;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.simulation.host.MemoryNetwork;

/// Networks in one process. Their members have real identities and charters, and the bridges' hosts are in memory.
public final class FederationLab implements AutoCloseable {
    /// Short waits. A session is never taken for dead, because a busy test machine would cause that.
    public static final Timing TIMING = new Timing(
            Duration.ofMillis(100),
            Duration.ofMillis(2_500),
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            Duration.ofSeconds(3),
            Duration.ofMillis(100));

    /// What connects the bridges. `side` cuts one off without closing its connections.
    public final MemoryNetwork internet;

    final Path directory;
    final List<LabNode> nodes = new ArrayList<>();

    public FederationLab(Path directory) {
        this(directory, Duration.ofMillis(1));
    }

    /// @param farthest the largest delay between two bridges
    public FederationLab(Path directory, Duration farthest) {
        this.directory = directory;
        this.internet = new MemoryNetwork(
                1, new MemoryNetwork.Conditions(Duration.ZERO, farthest, 0, 125_000_000, Duration.ofMinutes(1)));
    }

    /// A network whose founder is its only member, and a bridge.
    public LabNetwork network(String name) throws Exception {
        return new LabNetwork(this, name);
    }

    /// Makes an agreement, and waits until the founders can use it.
    ///
    /// @param options of `federation offer`
    public static void federate(LabNetwork offering, LabNetwork accepting, String... options) {
        String answer = accepting.founder.accept(offering.founder.offer(options), offering.name);
        offering.founder.ok("confirm", answer, "--as", accepting.name);
        offering.founder.awaitState(accepting.name, Partner.CONNECTED);
        accepting.founder.awaitState(offering.name, Partner.CONNECTED);
    }

    @Override
    public void close() {
        nodes.forEach(LabNode::close);
        internet.close();
    }
}
