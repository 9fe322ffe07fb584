package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.Seeds;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Requests;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What somebody does with containers who has a fresh network, until nothing of them is left.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("containers")
class ContainersIT {
    private static final long MAY_STAY = 5_000_000;
    /// What is undeployed runs on for some seconds. So many at once make about one deployment a second.
    private static final int AT_ONCE = 8;

    @TempDir
    static Path temp;

    private static ContainerNetwork network;
    private static final List<List<String>> TRACES = new ArrayList<>();
    private static final List<Long> HEAPS = new ArrayList<>();

    @BeforeAll
    static void freshNetwork() throws Exception {
        network = new ContainerNetwork(temp, 3);
        for (int i = 0; i < 3; i++) {
            TRACES.add(network.host(i).traces());
            HEAPS.add(JvmContent.heap(network.nodes.get(i)));
        }
        network.push("nginx");
        network.push("busybox");
    }

    /// What a test left that failed is not the next one's.
    @BeforeEach
    void nothing_is_deployed() throws Exception {
        for (JSONObject service : rows(network.nodes.getFirst(), "container", "services")) {
            network.undeploy(service.getString("service"));
        }
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    @Test
    @Order(2)
    void runs_on_when_the_settings_of_its_node_change() throws Exception {
        network.deploy("steady", "--image", "busybox", "--replicas", "3", "--command", "sleep", "--command", "1000000");
        List<String> before = network.containers("steady", 0);
        for (int port : List.of(5001, ContainerNetwork.REGISTRY)) {
            network.nodes
                    .getFirst()
                    .send(
                            "node",
                            "config",
                            "network.mycelium.containers",
                            "registry.port=" + port,
                            "domain=port" + port,
                            "outward=" + (port == ContainerNetwork.REGISTRY))
                    .ok();
            await().atMost(SOON)
                    .until(() -> network.host(0).call(() -> {
                        try (var there = new Socket(InetAddress.getLoopbackAddress(), port)) {
                            return there.isConnected();
                        }
                    }));
        }
        assertThat(network.containers("steady", 0)).hasSize(1).isEqualTo(before);
        network.undeploy("steady");
    }

    @Test
    @Order(3)
    void tells_what_it_writes_runs_commands_and_keeps_its_state_over_an_update() throws Exception {
        String script = "echo hello from $VERSION; exec sleep 1000000";
        String[] words = {
            "app",
            "--image",
            "busybox",
            "--volume",
            "state:/state",
            "--set",
            "VERSION=1",
            "--command",
            "sh",
            "--command",
            "-c",
            "--command",
            script
        };
        network.deploy(words);
        Path seen = temp.resolve("followed");
        Process follower = follow("app", seen);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(network.container("logs", "app").ok().out()).contains("hello from 1"));
        assertThat(network.container("exec", "app", "--", "sh", "-c", "echo kept >/state/file && cat /state/file")
                        .ok()
                        .out())
                .contains("kept");
        assertThat(network.container("exec", "app", "--", "sh", "-c", "exit 7").exit())
                .isEqualTo(7);
        words[6] = "VERSION=2";
        network.deploy(words);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(network.container("logs", "app").ok().out()).contains("hello from 2"));
        assertThat(network.container("exec", "app", "--", "cat", "/state/file")
                        .ok()
                        .out())
                .contains("kept");
        // Who follows them looks for new containers now and then; with the deployment the logs go, too.
        await().atMost(SOON).untilAsserted(() -> assertThat(seen).content().contains("hello from 1", "hello from 2"));
        NodeProcess holder = network.nodes.get(network.holders("app").getFirst());
        network.undeploy("app");
        assertThat(follower.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(follower.exitValue()).isZero();
        // The volume outlives the deployment, and keeps the component loaded on its node.
        holder.send("volume", "remove", "app_state", "--yes").ok();
    }

    private static Process follow(String name, Path output) throws IOException {
        String program = NodeProcess.dist().resolve("mycelium").toString();
        String home = network.nodes.getFirst().home.toString();
        var builder = new ProcessBuilder(program, "--home", home, "container", "logs", "-f", name)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder.start();
    }

    /// A web server that answers with a word, in the words of a file. The program finds its fate in a file that changes
    /// while it runs.
    private static String[] site(String word, String program, String strategy) throws IOException {
        var document = new JSONObject()
                .put("name", "site")
                .put("image", "busybox")
                .put("replicas", 2)
                .put("ports", List.of(80))
                .put("input", true)
                .put("config", List.of("fate"))
                .put("health", Map.of("path", "/"))
                .put(
                        "command",
                        List.of("sh", "-c", "mkdir /www; echo %s >/www/index.html; %s".formatted(word, program)))
                .put("update", Map.of("strategy", strategy, "windowSeconds", 2));
        Path file = Files.writeString(temp.resolve("site.json"), document.toString());
        return new String[] {"--file", file.toString()};
    }

    @Test
    @Order(4)
    void an_update_that_fails_goes_back_and_one_beside_the_old_is_served_all_at_once() throws Exception {
        fate("live");
        String serve = "exec httpd -f -p 80 -h /www";
        InetSocketAddress server = network.deploy(site("first", serve, "rolling"));
        network.awaitAnswer(server, "/");
        try (var requests = new Requests(network.host(0), server, "/", 20, SOON);
                ExecutorService operator = Executors.newSingleThreadExecutor()) {
            String[] bad = site("second", "until grep die /run/config/fate; do sleep 0.1; done; exec false", "rolling");
            int before = signed();
            Future<NodeProcess.Answer> update = operator.submit(() -> network.container("deploy", bad[0], bad[1]));
            await().atMost(SOON).until(() -> signed() > before);
            assertThat(network.container("scale", "site", "2").err())
                    .contains("site has a rollout in progress")
                    .contains("cancel it with `network rollback containers/site`");
            fate("die");
            assertThat(update.get().err()).contains("site was rolled back, because the update failed");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(network.ask(0, server, "/")).isEqualTo("first"));
            network.deploy(site("third", serve, "blue-green"));
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(network.ask(0, server, "/")).isEqualTo("third"));
            assertThat(requests.outcomes()).noneMatch(Requests.Outcome::failed);
            assertThat(requests.outcomes().stream()
                            .map(outcome -> outcome.body().strip())
                            .distinct())
                    .containsOnly("first", "third");
        }
    }

    private static void fate(String word) throws IOException {
        Path file = Files.writeString(temp.resolve("fate"), word);
        network.container("config", "set", "fate", "--file", file.toString()).ok();
    }

    /// How often something was directed about it.
    private static int signed() throws IOException {
        return rows(network.nodes.getFirst(), "network", "directives").stream()
                .filter(directive -> directive.getString("component").equals("containers/site"))
                .findFirst()
                .orElseThrow()
                .getInt("number");
    }

    @Test
    @Order(5)
    void a_program_in_a_container_has_the_terminal_of_who_runs_it() throws Exception {
        network.deploy("shell", "--image", "busybox", "--replicas", "2", "--command", "sleep", "--command", "1000000");
        String command = "stty cols 100 rows 30; %s/mycelium --home %s container exec shell/2 sh -c 'stty size; exit 5'"
                .formatted(NodeProcess.dist(), network.nodes.getFirst().home);
        var terminal = new ProcessBuilder("script", "--quiet", "--return", "--command", command, "/dev/null")
                .redirectErrorStream(true);
        terminal.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = terminal.start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("30 100");
        assertThat(process.waitFor()).isEqualTo(5);
    }

    @Test
    @Order(5)
    void is_explained_looked_into_and_stopped_by_its_operator() throws Exception {
        assertThat(rows(
                        network.nodes.getFirst(),
                        "container",
                        "deploy",
                        "huge",
                        "--image",
                        "busybox",
                        "--memory",
                        "999999",
                        "--dry-run"))
                .hasSize(3)
                .allSatisfy(node -> assertThat(node.getString("why")).contains("needs 999999 MiB of memory"));
        network.deploy("tool", "--image", "busybox", "--command", "sleep", "--command", "1000000");
        NodeProcess node = network.nodes.get(network.holders("tool").getFirst());
        String container = rows(node, "container", "list").stream()
                .filter(row -> row.get("deployment").equals("tool"))
                .findFirst()
                .orElseThrow()
                .getString("container");
        assertThat(node.send("container", "inspect", container).ok().out()).contains("sleep", "running");
        assertThat(rows(node, "container", "stats", container)).hasSize(1);

        Path given = Files.writeString(temp.resolve("given"), "there and back");
        Path taken = temp.resolve("taken");
        node.send("container", "copy", given.toString(), container + ":/tmp/file")
                .ok();
        node.send("container", "copy", container + ":/tmp/file", taken.toString())
                .ok();
        assertThat(taken).hasContent("there and back");

        node.send("container", "stop", "tool").ok();
        await().atMost(SOON).until(() -> node.send("container", "list").out().contains("stopped by an operator"));
        assertThat(rows(node, "container", "stats")).isEmpty();
        node.send("container", "restart", "tool").ok();
        await().atMost(SOON).until(() -> rows(node, "container", "stats").size() == 1);

        network.container("push", "busybox", "127.0.0.1:%d/copy:1".formatted(ContainerNetwork.REGISTRY))
                .ok();
        assertThat(network.container("images").ok().out()).contains("copy");
    }

    @Test
    @Order(6)
    void comes_and_goes_by_a_file_of_all_that_the_network_runs() throws Exception {
        Path file = temp.resolve("all.json");
        String[] apply = {"network", "apply", file.toString(), "--prune", "--yes"};
        NodeProcess founder = network.nodes.getFirst();
        Files.writeString(
                file,
                "{\"name\": \"all\", \"deployments\": {\"filed\": {\"image\": \"busybox\", \"command\": [\"sleep\", \"1000000\"]}}}");
        assertThat(founder.send(apply).ok().out()).contains("+ deployments filed: done");
        await().atMost(SOON).until(() -> network.holders("filed").size() == 1);
        assertThat(founder.send(apply).ok().out()).startsWith("1 part is unchanged.");
        Files.writeString(file, "{\"name\": \"all\"}");
        assertThat(founder.send(apply).ok().out()).contains("- deployments filed: done");
        network.awaitGone("filed");
    }

    @Test
    @Order(6)
    void another_bundle_deploys_through_the_api_and_brings_a_task_driver() throws Exception {
        try (var client = new ContainerApiClient(network, temp)) {
            client.runsContainers();
            client.bringsADriver(temp);
        }
    }

    /// Deploys and undeploys under one name, with one to three replicas.
    private static Void comeAndGo(int first, int cycles) throws IOException {
        String name = "again" + first;
        for (int i = first; i < cycles; i += AT_ONCE) {
            String replicas = Integer.toString(3 - i % 3);
            network.deploy(
                    name, "--image", "busybox", "--replicas", replicas, "--command", "sleep", "--command", "1000000");
            network.undeploy(name);
        }
        return null;
    }

    @Test
    @Order(7)
    @Timeout(value = 3, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void leaves_nothing_after_many_deployments() throws Exception {
        int cycles = Seeds.rounds("deployments", 16);
        long begun = System.nanoTime();
        try (ExecutorService operators = Executors.newFixedThreadPool(AT_ONCE)) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < Math.min(AT_ONCE, cycles); i++) {
                int first = i;
                all.add(operators.submit(() -> comeAndGo(first, cycles)));
            }
            for (Future<?> one : all) {
                one.get();
            }
        }
        System.out.printf("%d deployments in %.0f s%n", cycles, (System.nanoTime() - begun) / 1e9);
        // The director lets go a moment later.
        NodeProcess founder = network.nodes.getFirst();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(founder, "component", "why", "containers"))
                        .noneMatch(row -> row.getString("reason").equals("lease")));
        founder.send("component", "unload", "containers").ok();
        for (int i = 0; i < 3; i++) {
            NodeProcess node = network.nodes.get(i);
            int host = i;
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(network.host(host).traces()).isEqualTo(TRACES.get(host)));
            await().atMost(SOON)
                    .untilAsserted(() ->
                            assertThat(JvmContent.heap(node) - HEAPS.get(host)).isLessThan(MAY_STAY));
        }
    }
}
