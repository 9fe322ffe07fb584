package network.mycelium.bench.containers;

import static network.mycelium.bench.containers.ContainersBench.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Requests;
import network.mycelium.testkit.hosts.Requests.Outcome;

/// Measures a service with two containers under a thousand requests a second, when the node of one container is killed
/// and when it is paused for two seconds.
final class Deaths {
    private static final String SKIPPED = "node killed: last connection to it that fails";
    private static final String ELSEWHERE = "node killed: until its container serves elsewhere";
    private static final String LATE = "connections that fail later than 1 s after a kill";
    private static final String MOVED = "containers that moved when a node was paused for 2 s";
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Figures figures;
    private final ContainerNetwork network;

    Deaths(Figures figures, ContainerNetwork network) {
        this.figures = figures;
        this.network = network;
    }

    void measure(int deaths) throws Exception {
        InetSocketAddress server = network.deploy("steady", "--image", "nginx", "--replicas", "2", "--port", "80");
        freeze();
        for (int i = 0; i < deaths; i++) {
            // A restarted node keeps its old state until it learns that other nodes took over.
            await(this::isSteady);
            int victim = network.holders("steady").getLast();
            try (var requests = new Requests(network.host(0), server, "/who", 1000, Duration.ofSeconds(3))) {
                await(() -> requests.outcomes().size() > 1000);
                long begin = System.nanoTime();
                network.nodes.get(victim).kill();
                await(() -> {
                    List<Integer> now = network.holders("steady");
                    return now.size() >= 2 && !now.contains(victim);
                });
                figures.time(ELSEWHERE, System.nanoTime() - begin);
                await(() -> System.nanoTime() - begin > 3 * SECOND);
                List<Outcome> failed =
                        requests.since(begin).stream().filter(Outcome::failed).toList();
                figures.time(
                        SKIPPED,
                        failed.stream()
                                .mapToLong(one -> one.begun() - begin)
                                .max()
                                .orElse(0));
                figures.count(
                        LATE,
                        failed.stream()
                                .filter(one -> one.begun() - begin > SECOND)
                                .count());
            }
            network.bootAgain(victim);
        }
        network.undeploy("steady");
    }

    /// Whether two containers are there, and both serve.
    private boolean isSteady() throws IOException {
        int there = 0;
        for (int host = 0; host < network.nodes.size(); host++) {
            there += network.containers("steady", host).size();
        }
        return there == 2 && network.holders("steady").size() == 2;
    }

    private void freeze() throws Exception {
        List<Integer> before = network.holders("steady");
        var node = network.nodes.get(before.getLast());
        node.freeze();
        long begin = System.nanoTime();
        await(() -> System.nanoTime() - begin > 2 * SECOND);
        node.resume();
        await(() -> System.nanoTime() - begin > 10 * SECOND);
        List<Integer> after = network.holders("steady");
        figures.count(
                MOVED, before.stream().filter(host -> !after.contains(host)).count());
    }
}
