package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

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

/// Wasm jobs, submitted on each node in turn. A job that its node has queued has to succeed.
final class Jobs implements Workload {
    private final Cluster cluster;
    private final String module;
    private final Map<String, Long> numbers = new ConcurrentHashMap<>();

    Jobs(Cluster cluster) {
        this.cluster = cluster;
        this.module = cluster.temp.resolve("count.wasm").toString();
    }

    @Override
    public String name() {
        return "jobs";
    }

    @Override
    public void deploy() throws IOException {
        cluster.operate(FOUNDER, "wasm", "sample", module);
    }

    @Override
    public OptionalInt write(long number) throws IOException {
        int host = cluster.connected(number);
        Path input = Files.writeString(cluster.temp.resolve("job" + number), "job " + number);
        String job = cluster.query(
                host,
                "job",
                "run",
                module,
                "--input",
                "text=" + input,
                "--memory",
                "64",
                "--detach",
                "--json",
                "--",
                "/in/text");
        numbers.put(new JSONObject(job).getString("id"), number);
        return OptionalInt.of(host);
    }

    @Override
    public Set<Long> read() throws IOException {
        Set<Long> succeeded = new HashSet<>();
        for (int host : cluster.hosts()) {
            for (JSONObject job : cluster.rows(host, "job", "list", "--limit", "1000")) {
                if (job.optInt("exitCode", -1) == 0 && numbers.containsKey(job.getString("id"))) {
                    succeeded.add(numbers.get(job.getString("id")));
                }
            }
        }
        return succeeded;
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(30);
    }

    @Override
    public boolean isEventuallyConsistent() {
        return true;
    }
}
