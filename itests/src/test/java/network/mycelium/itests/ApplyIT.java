package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A network runs what a file says: applied from where its operator stands, written from what there is, and taken back.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("directives")
class ApplyIT {
    private static final String FILE = """
            {
              "name": "home",
              "tasks": {"welcome": {"components": ["greeter"]}},
              "directives": {"greeter": {"priority": 7}}
            }
            """;

    @TempDir
    Path temp;

    private static boolean greets(NodeProcess node) throws Exception {
        return rows(node, "component", "list").stream()
                .anyMatch(row -> row.getString("name").equals("greeter")
                        && row.getString("state").equals("ACTIVE"));
    }

    /// As somebody does who says yes when he is asked.
    private String agreed(NodeProcess node, String... options) throws Exception {
        List<String> words = new ArrayList<>(
                List.of(NodeProcess.dist().resolve("mycelium").toString(), "--home", node.home.toString()));
        words.addAll(List.of("network", "apply", "--file", "home.json"));
        words.addAll(List.of(options));
        Path out = temp.resolve("out");
        var builder = new ProcessBuilder(words)
                .directory(temp.toFile())
                .redirectInput(
                        Files.writeString(temp.resolve("answer"), "yes\n").toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        assertThat(process.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
        String said = Files.readString(out);
        assertThat(process.exitValue()).as(said).isZero();
        return said;
    }

    @Test
    void a_network_runs_what_a_file_says() throws Exception {
        Path file = Files.writeString(temp.resolve("home.json"), FILE);
        try (var network = new TestNetwork(temp)) {
            NodeProcess founder = network.founder();
            NodeProcess other = network.member(founder, "other");
            assertThat(agreed(founder))
                    .contains(
                            "+ directives greeter",
                            "priority: 7",
                            "Apply these changes? [y/N]",
                            "+ tasks welcome: done");
            await().atMost(SOON).until(() -> greets(other));

            String exported = founder.send("network", "export").ok().out();
            assertThat(exported).contains("\"name\": \"test\"", "\"greeter\": {\"priority\": 7}");
            Files.writeString(file, exported);
            assertThat(founder.send("network", "apply", file.toString(), "--yes")
                            .ok()
                            .out()
                            .strip())
                    .isEqualTo("2 parts are unchanged.");

            // The exported file has another name, so what came by the first one is that one's still.
            Files.writeString(file, "{\"name\": \"home\"}");
            assertThat(founder.send("network", "apply", file.toString(), "--prune", "--yes")
                            .ok()
                            .out())
                    .contains("also belongs to the file test, and is kept");
            Files.writeString(file, "{\"name\": \"test\"}");
            assertThat(agreed(founder, "--prune")).contains("- directives greeter: done");
            await().atMost(SOON).until(() -> !greets(other));
        }
    }

    @Test
    void a_file_or_a_setting_with_a_fault_signs_nothing_and_an_unusable_value_shows_in_status() throws Exception {
        Path file = Files.writeString(temp.resolve("faulty.json"), """
                {"name": "faulty",
                 "roles": {"keeper": {"components": ["trsut"]}},
                 "directives": {
                   "greeter": {},
                   "greter": {},
                   "trust": {"labels": {"site": "moon"}},
                   "ipfs": {"set": {"quota": "lots"}},
                   "http": {"set": {"port": 70000}},
                   "ssh": {"set": {"prot": 1}}}}
                """);
        try (var network = new TestNetwork(temp);
                var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            NodeProcess founder = network.founder();
            for (String option : List.of("--plan", "--yes")) {
                NodeProcess.Answer answer = founder.send("network", "apply", file.toString(), option);
                assertThat(answer.exit()).isEqualTo(1);
                assertThat(answer.err())
                        .contains("line 2, roles.keeper.components: No index lists trsut")
                        .contains("line 5, directives.greter: No index lists greter")
                        .contains("line 6, directives.trust: It selects no member")
                        .contains("line 7, directives.ipfs: quota takes a size")
                        .contains("line 8, directives.http: port takes a whole number from 0 to 65535")
                        .contains("line 9, directives.ssh: it has no setting prot")
                        .contains("Nothing was changed.");
            }
            assertThat(founder.send("network", "direct", "ipfs", "--set", "quota=lots")
                            .err())
                    .contains("quota takes a size");
            for (String setting : List.of("listen=nonsense", "max.connections=-5", "announce=node.example.org:4001")) {
                assertThat(founder.send("node", "config", "network.mycelium.libp2p", setting)
                                .err())
                        .contains(setting.substring(0, setting.indexOf('=')) + " takes ");
            }
            assertThat(rows(founder, "network", "directives")).isEmpty();

            Files.writeString(file, """
                    {"name": "sound",
                     "roles": {"later": {"components": ["greeter"], "auto": true, "uptime": 600}},
                     "directives": {"trust": {"roles": ["later"]}, "http": {"set": {"port": %d}}}}
                    """.formatted(taken.getLocalPort()));
            founder.send("network", "apply", file.toString(), "--yes").ok();
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(
                                    founder.send("network", "status").ok().out())
                            .contains("not set as directed: HTTP does not listen"));
        }
    }
}
