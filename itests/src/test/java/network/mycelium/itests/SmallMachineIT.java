package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.direct;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Requests;
import network.mycelium.testkit.load.ComponentCost;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member with 512 MB of memory, no swap and a disk of 1 GB. `-Dload.minutes=60` runs the load for an hour.
@Timeout(value = 7200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("edge")
class SmallMachineIT {
    private static final Duration LOAD = Duration.ofMinutes(Integer.getInteger("load.minutes", 2));

    private static final Duration IDLE = Duration.ofMinutes(Integer.getInteger("idle.minutes", 1));

    private static final long MB = 1_000_000;

    /// The container has a cgroup of its own, so its limit is taken from the node's.
    private static final long NGINX = 64 << 20;

    @TempDir
    static Path temp;

    private static SmallMachine machine;
    private static ContainerNetwork network;
    private static NodeProcess small;
    private static InetSocketAddress web;

    @BeforeAll
    static void start() throws Exception {
        Optional<String> missing = ContainerNetwork.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        machine = new SmallMachine(512 * MB - NGINX, temp.resolve("disk"), 1000 * MB);
        network = new ContainerNetwork(temp, 1);
        NodeProcess founder = network.nodes.getFirst();
        small = network.network.node("disk/home", machine.prefix(network.laboratory.add()));
        network.network.join(founder, small, "small", "--labels", "size=small");
        for (String component : List.of("spores", "nat", "ipfs", "containers")) {
            direct(founder, component);
            awaitActive(small, component);
        }
        network.push("nginx");
        web = network.deploy("web", "--image", "nginx", "--port", "80", "--memory", "64M", "--labels", "size=small");
        network.awaitAnswer(web, "/");
    }

    @AfterAll
    static void stop() throws Exception {
        try (var _ = machine;
                var _ = network) {
            // Closes the network first, and only what was created.
        }
    }

    private static long peakResident() throws Exception {
        return Files.readAllLines(Path.of("/proc", Long.toString(small.pid()), "status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static void assertHealthy() throws Exception {
        assertThat(machine.killed()).isZero();
        await().untilAsserted(() -> assertThat(small.send("node", "health")).returns(0, NodeProcess.Answer::exit));
    }

    /// A key and a file of 100 kB each second. Every minute the files are collected.
    private static void work(int round) throws Exception {
        small.send("spore", "put", "load/" + round % 1000, "value " + round).ok();
        byte[] content = TestBundle.noise(100_000, round);
        Path file = Files.write(temp.resolve("file"), content);
        String cid = small.send("ipfs", "add", file.toString(), "--no-pin")
                .ok()
                .out()
                .replaceAll("(?s).*?(baf\\w+).*", "$1");
        Path copy = temp.resolve("copy");
        Files.deleteIfExists(copy);
        network.nodes.getFirst().send("ipfs", "get", cid, copy.toString()).ok();
        assertThat(copy).hasBinaryContent(content);
        if (round % 60 == 59) {
            small.send("ipfs", "gc").ok();
        }
    }

    @Test
    @Order(1)
    void under_load_the_node_stays_below_200_mb() throws Exception {
        assertThat(small.send("node", "status").ok().out())
                .as("a quarter of the cgroup")
                .containsPattern("heap limit bytes +1[01]\\d{7}\\b");
        var requests = new Requests(network.host(0), web, "/", 20, Duration.ofSeconds(30));
        try (requests) {
            long end = System.nanoTime() + LOAD.toNanos();
            for (int round = 0; System.nanoTime() - end < 0; round++) {
                work(round);
                ComponentCost.pass(Duration.ofSeconds(1));
            }
        }

        System.out.printf(
                "%d requests; the node took at most %d MB%n",
                requests.outcomes().size(), peakResident() / MB);
        assertThat(requests.outcomes()).isNotEmpty().noneMatch(Requests.Outcome::failed);
        assertThat(peakResident()).isLessThan(200 * MB);
        assertHealthy();
    }

    @Test
    @Order(2)
    void an_idle_day_writes_less_than_100_mb() throws Exception {
        // Until the sessions of the load have expired.
        ComponentCost.pass(Duration.ofSeconds(75));

        long before = machine.written();
        ComponentCost.pass(IDLE);
        long perDay = (machine.written() - before) * Duration.ofDays(1).dividedBy(IDLE);

        System.out.printf("an idle day writes %d MB%n", perDay / MB);
        assertThat(perDay).isLessThan(100 * MB);
        assertHealthy();
    }

    @Test
    @Order(3)
    void content_that_would_fill_the_disk_is_refused_and_the_node_keeps_serving() throws Exception {
        for (String component : List.of("telemetry", "market")) {
            direct(network.nodes.getFirst(), component);
            awaitActive(small, component);
        }
        Path file = temp.resolve("large");
        NodeProcess.Answer last = null;
        for (int i = 0; i < 20 && (last == null || last.exit() == 0); i++) {
            Files.write(file, TestBundle.noise(50_000_000, i));
            last = small.send("ipfs", "add", file.toString());
        }

        assertThat(last.exit()).isNotZero();
        assertThat(last.err()).contains("quota");
        assertThat(network.ask(0, web, "/")).isNotEmpty();
        small.send("spore", "put", "after", "the refusal").ok();
        // Only ipfs has a problem, with its full quota.
        assertThat(small.send("node", "health").toString())
                .contains("check: ipfs")
                .doesNotContain("check: home", "check: stores");
        assertThat(machine.killed()).isZero();
    }
}
