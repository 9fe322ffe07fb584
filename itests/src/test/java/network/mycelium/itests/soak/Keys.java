package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/// Keys in the primary spore, written on each node in turn.
record Keys(Cluster cluster) implements Workload {
    @Override
    public String name() {
        return "keys";
    }

    @Override
    public void deploy() {
        cluster.awaitOperable();
    }

    @Override
    public OptionalInt write(long number) throws IOException {
        cluster.query(cluster.connected(number), "spore", "put", "soak/" + number, Long.toString(number));
        return OptionalInt.empty();
    }

    @Override
    public Set<Long> read() throws IOException {
        return cluster.rows(FOUNDER, "spore", "get", "soak/", "--prefix", "--limit", "100000").stream()
                .map(row -> row.getLong("value"))
                .collect(Collectors.toSet());
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(Cluster.SLOW ? 5 : 1);
    }
}
