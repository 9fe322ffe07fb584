package network.mycelium.itests;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.Router;

/// How long two members behind routers cannot talk after a fault. Two public nodes are their relays, and one router
/// uses symmetric NAT, so all traffic is relayed. Each time ends with the first ping that is answered.
///
/// Arguments: an empty directory, and optionally `--json`. `-Druns=N` repeats each fault.
public final class NatRecoveryBench {
    private static final int RUNS = Integer.getInteger("runs", 3);

    private final HomeNetwork homes;
    private final Map<String, Metric> metrics = new LinkedHashMap<>();

    private interface Fault {
        void cause() throws Exception;
    }

    private NatRecoveryBench(HomeNetwork homes) {
        this.homes = homes;
    }

    public static void main(String[] words) throws Exception {
        try (var homes = new HomeNetwork(Path.of(words[0]))) {
            var bench = new NatRecoveryBench(homes);
            bench.run();
            Metric.print(bench.metrics.values(), List.of(words).contains("--json"));
        }
    }

    private void run() throws Exception {
        Router router = homes.lab.router(Nat.PORT_RESTRICTED).strict();
        homes.boot(Map.of(
                "oak", homes.lab.publicHost(),
                "elm", homes.lab.publicHost(),
                "birch", router.host(),
                "cedar", homes.lab.router(Nat.SYMMETRIC).host()));
        homes.init("oak");
        homes.join("oak", "elm");
        homes.join("oak", "cedar");
        homes.awaitRelays("cedar", 2);
        measure("a join until the first relayed ping", () -> homes.join("oak", "birch"));
        for (int run = 0; run < RUNS; run++) {
            loseRelay("a relay is killed", false);
            loseRelay("a relay loses its power", true);
            settle();
            measure("the public address changes", router::changeAddress);
            settle();
            measure("the router forgets all mappings", router::reboot);
        }
    }

    private void settle() {
        for (String home : List.of("birch", "cedar")) {
            homes.awaitTraffic("oak", home);
            homes.awaitTraffic("elm", home);
            homes.awaitRelays(home, 2);
        }
        homes.awaitReach("cedar", "birch", "relayed");
    }

    private void loseRelay(String name, boolean silently) throws Exception {
        settle();
        String relay = homes.relayBetween("cedar", "birch");
        measure(name, () -> {
            homes.host(relay).connect(!silently);
            homes.node(relay).kill();
        });
        homes.host(relay).connect(true);
        homes.boot(Map.of(relay, homes.host(relay)));
    }

    private void measure(String name, Fault fault) throws Exception {
        long began = System.nanoTime();
        fault.cause();
        homes.awaitTraffic("cedar", "birch");
        metrics.computeIfAbsent(name, _ -> new Metric(name, "s")).ours((System.nanoTime() - began) / 1e9);
    }
}
