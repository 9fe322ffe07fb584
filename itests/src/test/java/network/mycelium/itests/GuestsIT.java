package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What the network entrusts to a guest, beside a standard member. Their owners have loaded every component that this
/// requires. [RolesIT] tries what they can do on their own.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("jobs")
class GuestsIT {
    private static final String SECRET = "the operator's own words";

    private enum Role {
        STANDARD("--access standard"),
        GUEST("--guest");

        final String invitation;

        Role(String invitation) {
            this.invitation = invitation;
        }

        String member() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private interface Attempt {
        boolean succeeds(Role role, NodeProcess node) throws Exception;
    }

    private record Act(String name, Set<Role> allowed, Attempt attempt) {}

    @TempDir
    static Path temp;

    private final Map<Role, NodeProcess> nodes = new EnumMap<>(Role.class);
    private TestNetwork network;
    private NodeProcess founder;
    private String module;

    @BeforeAll
    void start() throws Exception {
        network = new TestNetwork(temp);
        founder = network.founder();
        for (Role role : Role.values()) {
            nodes.put(role, network.member(founder, role.member(), role.invitation.split(" ")));
        }
        for (NodeProcess node :
                Stream.concat(Stream.of(founder), nodes.values().stream()).toList()) {
            for (String component : List.of("spores", "containers", "ipfs", "market", "jobs")) {
                node.send("component", "load", component).ok();
            }
        }
        String secret = Files.writeString(temp.resolve("secret"), SECRET).toString();
        founder.send("container", "config", "set", "sealed", "--file", secret, "--min-access", "restricted")
                .ok();
        module = temp.resolve("count.wasm").toString();
        founder.send("wasm", "sample", module, "--yes").ok();
        founder.send("market", "share", "--cpus", "1", "--memory", "512").ok();
        network.publish(founder, "1.0.0");
        TestNetwork.direct(founder, "weather");
        TestNetwork.awaitActive(nodes.get(Role.STANDARD), "weather");
        TestNetwork.awaitVoters(founder, 2);
    }

    private static String firstWord(String text, String prefix) {
        return Stream.of(text.split("\\s+"))
                .filter(word -> word.startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }

    @AfterAll
    void stop() throws Exception {
        network.close();
    }

    private List<Act> acts() {
        Set<Role> all = EnumSet.allOf(Role.class);
        Set<Role> trusted = EnumSet.of(Role.STANDARD);
        return List.of(
                new Act(
                        "read a value that is sealed for restricted access",
                        trusted,
                        (_, node) -> node.send("container", "config", "get", "sealed")
                                .out()
                                .contains(SECRET)),
                new Act(
                        "vote",
                        trusted,
                        (_, node) -> founder.send("spore", "members", "--json")
                                .ok()
                                .out()
                                .contains(TestNetwork.peer(node))),
                new Act(
                        "receive a directed component",
                        trusted,
                        (_, node) -> !TestNetwork.versions(node).isEmpty()),
                new Act("be chosen by the scheduler", trusted, this::isSelected),
                new Act("store content for members", all, this::stores),
                new Act("run a verified job", all, this::runs),
                new Act("broker", trusted, this::brokers));
    }

    private boolean isSelected(Role role, NodeProcess node) throws IOException {
        return rows(founder, "network", "direct", "weather", "--dry-run").stream()
                .anyMatch(row -> row.getString("node").equals(role.member()) && row.getBoolean("chosen"));
    }

    private boolean stores(Role role, NodeProcess node) throws IOException {
        Path file = Files.writeString(temp.resolve(role + ".txt"), "from " + role);
        String cid = firstWord(node.send("ipfs", "add", file.toString()).ok().out(), "baf");
        return founder.send("ipfs", "cat", cid).out().contains("from " + role);
    }

    private boolean runs(Role role, NodeProcess node) throws Exception {
        node.send("market", "share", "--cpus", "1", "--memory", "512").ok();
        awaitRunner(founder, role.member());
        NodeProcess.Answer answer = count(founder, role + " runs");
        node.send("market", "unshare").ok();
        return answer.out().contains("2 words") && answer.err().contains(role.member());
    }

    private NodeProcess.Answer count(NodeProcess node, String text) throws Exception {
        Path file = Files.writeString(temp.resolve(text), text);
        return node.run("run", module, "--input", "text=" + file, "--verify", "2", "--", "/in/text")
                .ok();
    }

    private static void awaitRunner(NodeProcess node, String name) {
        node.await(name + " as a runner")
                .untilAsserted(
                        () -> assertThat(node.send("job", "runners").ok().out().lines())
                                .anyMatch(line -> line.startsWith(name) && line.contains("512 MiB")));
    }

    /// It asks to be the broker, as the only member.
    private boolean brokers(Role role, NodeProcess node) throws Exception {
        node.send("node", "config", "network.mycelium.market", "broker=true").ok();
        founder.await("the report")
                .untilAsserted(() -> assertThat(rows(founder, "network", "nodes"))
                        .anyMatch(row -> row.getString("peer").equals(TestNetwork.peer(node))
                                && row.toString().contains("resource_broker")));
        if (role != Role.GUEST) {
            founder.await("the new broker").until(() -> isBroker(role));
        }
        boolean brokers = isBroker(role);
        node.send("node", "config", "network.mycelium.market", "broker=false").ok();
        return brokers;
    }

    private boolean isBroker(Role role) throws IOException {
        return founder.send("market", "status")
                .ok()
                .out()
                .lines()
                .anyMatch(line -> line.startsWith("broker") && line.contains(role.member()));
    }

    @TestFactory
    Stream<DynamicTest> each_role_can_do_exactly_its_acts() {
        return acts().stream()
                .flatMap(act -> Stream.of(Role.values()).map(role -> {
                    boolean allowed = act.allowed().contains(role);
                    String name = "%s %s %s".formatted(role.member(), allowed ? "can" : "cannot", act.name());
                    return DynamicTest.dynamicTest(
                            name,
                            () -> assertThat(act.attempt().succeeds(role, nodes.get(role)))
                                    .as(name)
                                    .isEqualTo(allowed));
                }));
    }
}
