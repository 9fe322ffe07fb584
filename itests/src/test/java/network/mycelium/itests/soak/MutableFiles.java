package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/// Files in the mutable file system, written on each node in turn. Every node has to list them.
record MutableFiles(Cluster cluster) implements Workload {
    @Override
    public String name() {
        return "mfs";
    }

    @Override
    public void deploy() throws IOException {
        cluster.operate(FOUNDER, "ipfs", "files", "mkdir", "/soak");
    }

    @Override
    public OptionalInt write(long number) throws IOException {
        int host = cluster.connected(number);
        Path file = Files.writeString(cluster.temp.resolve("file" + number), "file " + number);
        String cid = cluster.rows(host, "ipfs", "add", file.toString(), "--no-pin")
                .getFirst()
                .getString("cid");
        cluster.query(host, "ipfs", "files", "cp", "/ipfs/" + cid, "/soak/" + number, "--parents");
        return OptionalInt.empty();
    }

    @Override
    public Set<Long> read() throws IOException {
        Set<Long> everywhere = new HashSet<>(list(FOUNDER));
        for (int host : cluster.hosts()) {
            everywhere.retainAll(list(host));
        }
        return everywhere;
    }

    private Set<Long> list(int host) throws IOException {
        return cluster.rows(host, "ipfs", "files", "ls", "/soak").stream()
                .filter(row -> row.getString("name").matches("\\d+"))
                .map(row -> row.getLong("name"))
                .collect(Collectors.toSet());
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
