package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.Seeds;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Containers on nodes that are killed, that stand still, and that cannot run any.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ContainerFaultsIT {
    /// Where the fault strikes.
    private enum Victim {
        NODE(command -> command.contains("NodeLauncher")),
        WATCHDOG(command -> command.contains("supervisor.sh watch")),
        BOTH(command -> NODE.hit.test(command) || WATCHDOG.hit.test(command));

        private final Predicate<String> hit;

        Victim(Predicate<String> hit) {
            this.hit = hit;
        }
    }

    @TempDir
    static Path temp;

    private static ContainerNetwork network;

    @BeforeAll
    static void deployable() throws Exception {
        network = new ContainerNetwork(temp, 3);
        direct(network.nodes.getFirst(), "spores", "--set", "grace.seconds=4");
        network.push("busybox");
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    /// To all of them in one moment: neither begins the other anew.
    private static void signal(int host, Victim victim, String signal) throws IOException {
        List<String> hit = network.host(host).processes().stream()
                .filter(process -> victim.hit.test(process.info().commandLine().orElse("")))
                .map(process -> Long.toString(process.pid()))
                .toList();
        assertThat(hit).isNotEmpty();
        // A script forks itself for a moment, and what has ended cannot be signalled.
        network.host(host).run("sh", "-c", "kill %s %s || true".formatted(signal, String.join(" ", hit)));
    }

    /// The ordinary run takes the worst: nobody is left then but the guard of the container itself.
    private static List<Victim> victims() {
        return Seeds.rounds("chaos.minutes", 1) > 1 ? List.of(Victim.BOTH, Victim.NODE) : List.of(Victim.BOTH);
    }

    @Test
    void a_service_that_runs_once_never_serves_beside_its_successor() throws Exception {
        try (var single = new Singleton(network, "single")) {
            int holder = single.awaitHolder(-1);
            // Its node begins another one.
            signal(holder, Victim.WATCHDOG, "-KILL");
            if (victims().contains(Victim.NODE)) {
                // One that stands still stops nothing: the guard of the container does.
                int first = holder;
                await().atMost(SOON).untilAsserted(() -> signal(first, Victim.WATCHDOG, "-STOP"));
                holder = takenOver(single, holder, Victim.NODE, "-KILL");
            }
            for (Victim victim : victims()) {
                holder = takenOver(single, holder, victim, "-KILL");
                holder = takenOver(single, holder, victim, "-STOP");
            }
        }
        // What a node had before it was killed goes a minute later.
        network.container("undeploy", "single").ok();
    }

    /// @return the new holder
    private static int takenOver(Singleton single, int holder, Victim victim, String signal) throws Exception {
        long begin = System.nanoTime();
        signal(holder, victim, signal);
        int next = single.awaitHolder(holder);
        System.out.printf("taken over %.1f s after %s of %s%n", (System.nanoTime() - begin) / 1e9, signal, victim);
        if (signal.equals("-STOP")) {
            signal(holder, victim, "-CONT");
        } else {
            network.bootAgain(holder);
        }
        // Whoever is back keeps quiet.
        await().atMost(SOON)
                .until(() ->
                        network.nodes.get(holder).send("network", "members").exit() == 0);
        // Else the next fault takes the majority of those who give fences.
        network.awaitVoters(3);
        single.awaitHolder(holder);
        single.neverServedTwice();
        return next;
    }

    @Test
    void a_node_that_stands_still_for_two_seconds_moves_nothing() throws Exception {

        network.deploy("calm", "--image", "busybox", "--replicas", "2", "--command", "sleep", "--command", "1000000");
        // Nodes that were away a moment ago may be chosen anew.
        await().during(Duration.ofSeconds(5)).atMost(SOON).until(() -> cables().size() == 2);
        List<String> before = cables();
        NodeProcess frozen = network.nodes.get(network.holders("calm").getLast());
        frozen.freeze();
        long until = System.nanoTime() + 2_000_000_000L;
        await().until(() -> System.nanoTime() > until);
        frozen.resume();
        await().during(Duration.ofSeconds(5)).atMost(SOON).until(() -> cables().equals(before));
        network.undeploy("calm");
    }

    private static List<String> cables() throws IOException {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < network.nodes.size(); i++) {
            all.addAll(network.containers("calm", i));
        }
        return all;
    }
}
