package network.mycelium.itests.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.json.JSONObject;

/// IPFS files with confirmed replicas, added on each node in turn.
final class Pins implements Workload {
    /// A read fetches the files that it has not fetched before, and one in so many of the others.
    private static final int SAMPLE = 25;

    private final Cluster cluster;
    private final Set<Long> fetched = new HashSet<>();
    private final Map<String, Long> numbers = new ConcurrentHashMap<>();
    private int reads;

    Pins(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public String name() {
        return "pins";
    }

    @Override
    public void deploy() {
        // The component is all that it needs.
    }

    @Override
    public OptionalInt write(long number) throws IOException {
        Path file = Files.writeString(cluster.temp.resolve("pin" + number), "pin " + number);
        JSONObject added = cluster.rows(cluster.connected(number), "ipfs", "add", file.toString(), "--confirm")
                .getFirst();
        numbers.put(added.getString("cid"), number);
        return OptionalInt.empty();
    }

    @Override
    public Set<Long> read() throws IOException {
        int host = cluster.connected(++reads);
        Set<Long> found = new HashSet<>();
        for (JSONObject pin : cluster.rows(host, "ipfs", "replicas", "--limit", "10000")) {
            Long number = numbers.get(pin.getString("cid"));
            if (number != null && pin.getInt("kept") > 0) {
                if (number % SAMPLE == reads % SAMPLE) {
                    fetched.remove(number);
                }
                if (fetched.contains(number) || has(host, pin.getString("cid"), number)) {
                    found.add(number);
                }
            }
        }
        fetched.addAll(found);
        return found;
    }

    private boolean has(int host, String cid, long number) throws IOException {
        return cluster.send(host, "ipfs", "cat", cid).out().strip().equals("pin " + number);
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(20);
    }

    @Override
    public boolean isEventuallyConsistent() {
        return true;
    }
}
