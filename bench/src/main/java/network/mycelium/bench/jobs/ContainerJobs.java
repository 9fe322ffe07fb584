package network.mycelium.bench.jobs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;

/// A job that runs `true` in a cached image on the only member, in turns with `runc run` of that image.
final class ContainerJobs {
    private static final int CONTAINERS = Integer.getInteger("containers", 20);
    private static final int WARM_UP = 3;
    /// The component `containers` changes the network of its host.
    private static final List<String> OWN_NETWORK =
            List.of("unshare", "--net", "sh", "-ec", "ip link set lo up; exec \"$@\"", "-");

    private ContainerJobs() {}

    static Metric measure(Path work, String layout) throws Exception {
        var metric = new Metric("container job, image cached", "ms");
        String bundle = unpack(layout, work.resolve("bundle")).toString();
        String state = work.resolve("runc").toString();
        try (var network = new TestNetwork(work)) {
            NodeProcess node = network.node("lone", OWN_NETWORK);
            network.init(node);
            node.send("component", "load", "jobs").ok();
            node.send("component", "load", "containers").ok();
            node.send("container", "import", layout, "busybox").ok();
            for (int i = -WARM_UP; i < CONTAINERS; i++) {
                double ours = JobsBench.millis(() -> node.send("job", "run", "--image", "busybox", "--", "true")
                        .ok());
                String id = "bench-" + UUID.randomUUID();
                double peer =
                        JobsBench.millis(() -> JobsBench.execute("runc", "--root", state, "run", "-b", bundle, id));
                if (i >= 0) {
                    metric.ours(ours);
                    metric.peer("runc", peer);
                }
            }
            // A killed node would leave its empty cgroups and its state directory.
            node.terminate();
        }
        return metric;
    }

    private static Path unpack(String layout, Path bundle) throws Exception {
        JobsBench.execute("umoci", "unpack", "--image", layout + ":latest", bundle.toString());
        Path file = bundle.resolve("config.json");
        var config = new JSONObject(Files.readString(file));
        config.getJSONObject("process").put("terminal", false).put("args", List.of("true"));
        Files.writeString(file, config.toString());
        return bundle;
    }
}
