package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// A deployment of one replica with a volume. Its client stays with one node until a request fails, so it keeps
/// writing to a replica that is cut off.
abstract class StatefulService implements Service {
    final Cluster cluster;

    private final String name;
    private final String volume;
    private volatile OptionalInt pinned = OptionalInt.empty();
    private volatile int entry;

    /// @param volume the value of `--volume`
    StatefulService(Cluster cluster, String name, String volume) {
        this.cluster = cluster;
        this.name = name;
        this.volume = volume;
    }

    /// The further options of `deploy`.
    abstract List<String> options();

    abstract void write(int host, long number) throws IOException;

    @Override
    public String name() {
        return name;
    }

    boolean isReplicated() {
        return volume.contains(":replicated");
    }

    @Override
    public void deploy() throws IOException {
        apply(Cluster.TIMEOUT.toSeconds());
        pin();
    }

    /// Takes the present host as the one that has its only copy.
    void pin() throws IOException {
        if (!isReplicated()) {
            pinned = OptionalInt.of(host());
        }
    }

    /// Signs the deployment, and waits for so many seconds at most.
    void apply(long seconds) throws IOException {
        var words = new ArrayList<>(List.of("container", "deploy", name, "--volume", volume, "--replicas", "1"));
        words.addAll(List.of("--wait", Long.toString(seconds)));
        words.addAll(options());
        cluster.operate(FOUNDER, words.toArray(String[]::new));
    }

    /// Where its replica serves now.
    int host() throws IOException {
        return cluster.hostOf(cluster.rows(FOUNDER, "container", "services", name).stream()
                .filter(replica -> replica.getString("serving").equals("yes"))
                .findFirst()
                .orElseThrow(() -> new IOException(name + " has no replica that serves"))
                .getString("node"));
    }

    @Override
    public OptionalInt needs() {
        return pinned;
    }

    @Override
    public OptionalInt write(long number) throws IOException {
        try {
            write(entry, number);
            return pinned;
        } catch (IOException e) {
            entry = (entry + 1) % cluster.hosts().size();
            throw e;
        }
    }

    /// The node through which the client writes.
    int entry() {
        return entry;
    }
}
