package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitAlive;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import network.mycelium.files.Sha256;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.testing.Format1Fixture;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.assertj.core.api.SoftAssertions;
import org.json.JSONArray;
import org.json.JSONObject;
import org.json.JSONTokener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades the homes of [Format1Fixture] as docs/upgrade.md says, and runs the bundles and commands of that release.
@Tag("recovery")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class Format1IT {
    private static final String HEADING = "From format 1";

    /// The options that the commands of that release had.
    private static final List<String> OPTIONS = List.of(
            "component history --limit",
            "component plan --force",
            "component load --dry-run --force",
            "component unload --dry-run --force",
            "component update --dry-run --force",
            "component rollback --dry-run --force",
            "network init --network-name --threshold",
            "network invite --access --roles --labels --uses --hours --seed-spore",
            "network join --seed-spore --name",
            "network direct --on --roles --labels --memory --processors --priority --hours --from --canaries --wave"
                    + " --window --failures",
            "network order --nodes --roles --labels --seconds",
            "network role --auto --uptime --memory --processors --access",
            "node log --lines --level",
            "p2p peers --all",
            "p2p ping --count",
            "p2p follow --seconds --count",
            "repo add --key --unsigned",
            "repo publish --key",
            "repo verify --key",
            "repo export --key",
            "repo import --key");

    @TempDir
    Path temp;

    /// The key of a distribution depends on the machine that built it.
    private NodeProcess boot(String name) throws IOException {
        return NodeProcess.launch(NodeProcess.dist(), temp.resolve(name), "--accept-core");
    }

    private void knows(String name, NodeProcess other) throws IOException {
        Multiaddr address = Multiaddr.parse(TestNetwork.address(other));
        Files.writeString(
                temp.resolve(name + "/state/peers"),
                "%s %d %s\n"
                        .formatted(
                                address.peer().orElseThrow(), Instant.now().getEpochSecond(), address.withoutPeer()));
    }

    private static void awaitAnswer(NodeProcess node, String expected, String... command) {
        await().untilAsserted(() -> assertThat(node.send(command).ok().out()).contains(expected));
    }

    @Test
    void a_network_of_format_1_is_upgraded_whole_and_its_bundles_run_unchanged() throws Exception {
        Format1Fixture.unpack(temp);
        Files.writeString(temp.resolve("cedar/config/network.mycelium.component.conf"), "linger.millis = 5000\n");
        try (NodeProcess founder = boot("founder").awaitReady()) {
            knows("birch", founder);
            try (NodeProcess birch = boot("birch").awaitReady()) {
                knows("cedar", birch);
                try (NodeProcess cedar = boot("cedar").awaitReady()) {
                    checkHomes(founder, cedar);
                    followManual();
                    checkNetwork(founder, birch, cedar);
                    checkCommands(founder);
                    checkOldApi(founder);
                    checkOldGreeter(birch);
                }
            }
        }
    }

    private void checkHomes(NodeProcess founder, NodeProcess cedar) throws Exception {
        awaitAnswer(founder, "Hello, Ada!", "greeter:greet", "Ada");
        awaitAnswer(cedar, "tuner heard: why", "tuner:answer", "why");
        awaitAnswer(cedar, "network of format 1", "component", "why", "tuner");
        assertThat(rows(founder, "node", "config", "network.mycelium.repository.cache"))
                .anyMatch(row -> row.get("setting").equals("retention.hours")
                        && row.get("value").toString().equals("6"));
        assertThat(rows(founder, "component", "history", "greeter"))
                .anyMatch(row -> row.toString().toLowerCase(Locale.ROOT).contains("loaded"));
        await().untilAsserted(() -> {
            NodeProcess.Answer health = cedar.send("node", "health");
            assertThat(health.exit()).isOne();
            assertThat(health.out() + health.err()).contains("run `network upgrade` on the founder");
        });
        assertThat(founder.send(
                                "network",
                                "upgrade",
                                "--recovery-file",
                                temp.resolve("unused").toString())
                        .err())
                .contains("directive greeter: a proposal", "--yes");
        assertThat(temp.resolve("unused")).doesNotExist();
    }

    private void followManual() throws Exception {
        // Not closed: that would stop the nodes.
        var manual = new DocumentedNodes(temp);
        List<ConsoleBlock> blocks = ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/upgrade.md")).stream()
                .filter(block -> block.heading().equals(HEADING))
                .toList();
        assertThat(blocks).isNotEmpty().allMatch(ConsoleBlock::isRun);
        for (ConsoleBlock block : blocks) {
            assertThat(manual.run(block)).isEmpty();
        }
    }

    private void checkNetwork(NodeProcess founder, NodeProcess birch, NodeProcess cedar) throws Exception {
        awaitAlive(founder, "birch");
        awaitAlive(founder, "cedar");
        awaitAnswer(cedar, "network directive", "component", "why", "tuner");
        assertThat(rows(cedar, "component", "history", "tuner"))
                .noneMatch(row -> row.toString().toLowerCase(Locale.ROOT).contains("unloaded"));
        for (NodeProcess node : List.of(founder, birch, cedar)) {
            await().untilAsserted(() -> node.send("node", "health").ok());
        }

        // Two operators still sign a directive, and the old index still serves it.
        founder.send("network", "direct", "tuner").ok();
        awaitAnswer(birch, "tuner", "network", "proposals");
        birch.send("network", "approve", "directive", "tuner").ok();
        awaitActive(birch, "tuner");
        awaitActive(founder, "tuner");
    }

    private void checkCommands(NodeProcess founder) throws Exception {
        List<String> commands = Files.readAllLines(temp.resolve("help.txt")).stream()
                .map(line -> line.split(" ")[0])
                .filter(word -> word.contains(":"))
                .toList();
        assertThat(commands).hasSizeGreaterThan(60);
        for (String command : commands) {
            founder.send(command, "--help").ok();
        }
        var softly = new SoftAssertions();
        for (String line : OPTIONS) {
            String[] words = line.split(" ");
            for (String option : Arrays.copyOfRange(words, 2, words.length)) {
                // The last option fails the command before it does anything.
                softly.assertThat(founder.send(words[0], words[1], option, "1", "--no-such-option")
                                .err())
                        .contains("--no-such-option");
            }
        }
        founder.send("network", "direct", "greeter", "--on", "1").ok();
        List<String> answers = Files.readAllLines(temp.resolve("answers.txt"));
        for (int i = 0; i < answers.size(); i += 2) {
            String now =
                    founder.send((answers.get(i) + " --json").split(" ")).ok().out();
            softly.assertThat(fields(now)).as(answers.get(i)).containsAll(fields(answers.get(i + 1)));
        }
        softly.assertAll();
    }

    private static Set<String> fields(String json) {
        Object value = json.isEmpty() ? new JSONArray() : new JSONTokener(json).nextValue();
        Object row = value instanceof JSONArray rows ? rows.opt(0) : value;
        return row instanceof JSONObject object ? object.keySet() : Set.of();
    }

    private void checkOldApi(NodeProcess founder) throws Exception {
        founder.send("component", "load", "probe").ok();
        assertThat(founder.send("probe:check").ok().out())
                .contains("birch=operator", "cedar=STANDARD", "founders=2", "threshold=2", "rule=LIMITED")
                .contains("orders=0", "shell=0", "remote=0", "bytes=true", "directed=probe");
        founder.send("probe:authority").ok();
        await().untilAsserted(() -> {
            NodeProcess.Answer health = founder.send("node", "health");
            assertThat(health.out() + health.err()).contains("StatementAuthority probe.Probe", "network charter rule");
        });
    }

    /// The distribution has a greeter of the same version, so the digests tell which one runs.
    private void checkOldGreeter(NodeProcess birch) throws Exception {
        birch.send("repo", "remove", NodeProcess.dist().resolve("repository").toString())
                .ok();
        birch.send("component", "load", "greeter").ok();
        assertThat(birch.send("greeter:greet", "Ada").ok().out()).contains("Hello, Ada!");
        assertThat(Files.readString(temp.resolve("birch/state/components.journal"), StandardCharsets.ISO_8859_1))
                .contains(Sha256.of(temp.resolve("shop/bundles/network.mycelium.greeter-0.1.0.jar")));
    }

    @Test
    void the_flags_of_init_and_invite_are_accepted() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> nodes = network.nodes("founder", "birch");
            NodeProcess founder = nodes.getFirst();
            assertThat(founder.send("network", "init", "net", "--threshold", "0")
                            .err())
                    .contains("from 1 to 64");
            var created = new JSONObject(founder.send(
                            "network", "init", "net", "--threshold", "1", "--recovery-file", network.codes(), "--json")
                    .ok()
                    .out());
            assertThat(created.keySet()).contains("network", "id", "created", "founders", "signatures needed");

            network.join(founder, nodes.getLast(), "birch", "--access", "full");
            NodeProcess.Answer health = founder.send("node", "health");
            assertThat(health.out() + health.err()).contains("network charter add birch");
            founder.send("network", "charter", "add", "birch", "--code", network.codes())
                    .ok();
            assertThat(founder.send("network", "charter").ok().out()).contains("*: 1");
            await().untilAsserted(() -> founder.send("node", "health").ok());
        }
    }

    /// A call links if the type has a member of that name and descriptor. The node renames `Member.Access`.
    @Test
    void every_public_member_of_the_old_api_is_still_there() throws Exception {
        Format1Fixture.unpack(temp);
        Set<String> now = new TreeSet<>();
        try (Stream<Path> files = Files.walk(NodeProcess.dist().resolve("core"))) {
            for (Path jar : files.filter(file -> file.toString().matches(".*\\.api-[^/]*\\.jar"))
                    .toList()) {
                now.addAll(members(jar));
            }
        }
        try (Stream<Path> jars = Files.list(temp.resolve("api"))) {
            for (Path jar : jars.toList()) {
                assertThat(members(jar).stream()
                                .map(member -> member.replace("identity/Member$Access", "node/command/Access")))
                        .isNotEmpty()
                        .filteredOn(member -> !now.contains(member))
                        .isEmpty();
            }
        }
    }

    private static List<String> members(Path jar) throws IOException {
        List<String> members = new ArrayList<>();
        try (var zip = new ZipInputStream(Files.newInputStream(jar))) {
            for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
                ClassModel type =
                        entry.getName().endsWith(".class") ? ClassFile.of().parse(zip.readAllBytes()) : null;
                if (type != null && type.flags().has(AccessFlag.PUBLIC)) {
                    String name = type.thisClass().asInternalName();
                    members.add(name);
                    type.methods().stream()
                            .filter(method -> method.flags().has(AccessFlag.PUBLIC))
                            .forEach(method -> members.add(name + "." + method.methodName() + method.methodType()));
                    type.fields().stream()
                            .filter(field -> field.flags().has(AccessFlag.PUBLIC))
                            .forEach(field -> members.add(name + "." + field.fieldName() + " " + field.fieldType()));
                }
            }
        }
        return members;
    }
}
