package network.mycelium.itests;

import static java.util.Map.entry;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.Http;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tries each cell of the table of roles in docs/security.md from inside, and judges by the effect. The operator's
/// column shows that each attempt can succeed. A container and a Wasm module have no client, so they try the file on
/// the host that has the data. [CertificateRightsIT] tries the protocols with a peer that has no checks of its own.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("containers")
class RolesIT {
    private static final String SECRET = "the-words-of-the-secret";
    private static final String VARIABLE = "the-words-of-the-variable";
    private static final String VALUE = "the-words-in-the-store";
    private static final String INPUT = "the-words-of-the-input";
    private static final String NOTE = "the-words-in-the-home";
    private static final String SLEEPER = "--image=busybox --command=sleep --arg=900 --labels=site=founder";
    private static final String NO_MEANS = "–";

    private interface Attempt {
        boolean succeeds(Role role) throws Exception;
    }

    @TempDir
    static Path temp;

    private RoleNetwork network;
    private NodeProcess founder;
    /// The directory in `/proc` of the container `vault`, which is not the tenant's.
    private String vault;

    private String vaultAddress;
    private String sharedAddress;
    private String importedAddress;
    private String job;
    private String input;
    private Path note;

    @BeforeAll
    void start() throws Exception {
        network = new RoleNetwork(temp);
        network.start();
        founder = network.node(Role.OPERATOR);
        Path secret = Files.writeString(temp.resolve("secret"), SECRET);
        network.operate("container secret set word --file=" + secret);
        vaultAddress = network.deploy("vault.back", "--secret=word", "--env=GREETING=" + VARIABLE);
        vault = "/proc/" + network.process("vault");
        sharedAddress = network.deploy("shared.open");
        importedAddress = network.export("shared.open");
        network.operate("spore put kept " + VALUE);
        note = Files.writeString(founder.home.resolve("note"), "NOTE=" + NOTE);
        Path text = Files.writeString(temp.resolve("text"), INPUT);
        input = network.operate("ipfs add " + text).replaceAll("(?s).*(baf\\w+).*", "$1");
        job = new JSONObject(network.inWasm("read", "/text", "--input=text=" + input, "--json")
                        .ok()
                        .out())
                .getString("id");
        for (Role role : List.of(Role.STANDARD, Role.CONTAINER, Role.FEDERATED)) {
            founder.await("the service for " + role).until(() -> connectsToShared(role));
        }
    }

    @AfterAll
    void stop() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private Map<String, Attempt> acts() {
        return Map.ofEntries(
                entry(
                        "list the members and their labels",
                        role -> reads(role, "of-a-member", "network members --json")),
                entry("read a secret", this::readsSecret),
                entry("read another's variables", this::readsVariable),
                entry(
                        "read another's container log",
                        role -> reads(role, "vault was here", "container logs vault.back")),
                entry("read the input of another's job", role -> reads(role, INPUT, "ipfs cat " + input)),
                entry("read another's job", this::readsJob),
                entry("read the Raft store", role -> reads(role, VALUE, "spore get kept")),
                entry("write the Raft store", this::writesStore),
                entry("run a Wasm job on the node", this::runsJob),
                entry("deploy in the tenant's namespace", this::deploys),
                entry("change a file in another's container", this::changesContainer),
                entry("connect to a service opened to the tenant and exported", this::connectsToShared),
                entry("connect to a service that is neither", role -> connects(role, vaultAddress, "vault was here")),
                entry("have the node's host connect to its own ports", role -> reaches(role, Role.OPERATOR)),
                entry("have the node's host connect to its LAN", role -> reaches(role, Role.STRANGER)),
                entry("read a file in the node's home", this::readsHome),
                entry("write a file in the node's home", this::writesHome),
                entry("raise a limit that the operator set", this::raisesLimit));
    }

    @TestFactory
    Stream<DynamicTest> each_role_can_do_what_the_page_says() throws IOException {
        List<List<String>> table = Files.readAllLines(ForeignPeers.checkout().resolve("docs/security.md")).stream()
                .dropWhile(line -> !line.startsWith("| act |"))
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> List.of(line.substring(1).strip().split(" *\\| *")))
                .toList();
        assertThat(table.getFirst().stream().skip(1))
                .containsExactlyElementsOf(
                        Stream.of(Role.values()).map(role -> role.column).toList());
        List<List<String>> rows = table.subList(2, table.size());
        assertThat(rows).map(List::getFirst).containsExactlyInAnyOrderElementsOf(acts().keySet());
        assertThat(rows).map(List::getLast).containsOnly("yes");
        return rows.stream().map(row -> DynamicTest.dynamicTest(row.getFirst(), () -> check(row)));
    }

    /// The roles try at once, since a refusal can take until a timeout.
    private void check(List<String> row) throws Exception {
        Attempt attempt = acts().get(row.getFirst());
        List<Callable<String>> cells = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (Role role : Role.values()) {
            String cell = row.get(role.ordinal() + 1);
            if (!cell.equals(NO_MEANS)) {
                expected.add(role.column + ": " + cell);
                cells.add(() -> role.column + ": " + (attempt.succeeds(role) ? "yes" : "no"));
            }
        }
        List<String> found = new ArrayList<>();
        try (ExecutorService roles = Executors.newCachedThreadPool()) {
            for (Future<String> cell : roles.invokeAll(cells)) {
                found.add(cell.get());
            }
        }
        assertThat(found).as(row.getFirst()).containsExactlyElementsOf(expected);
    }

    @Test
    void the_module_reads_writes_and_grows_within_its_limits() throws IOException {
        assertThat(network.inWasm("read", "/text", "--input=text=" + input).ok().out())
                .contains(INPUT);
        network.inWasm("write", "/file", "--output=" + temp.resolve("out")).ok();
        assertThat(temp.resolve("out/file")).hasContent("done");
        assertThat(network.inWasm("grow", "/", "--memory=128").ok().out()).contains("done");
    }

    @Test
    void a_tenants_image_comes_from_the_lan_only_if_an_operator_opens_the_address() throws Exception {
        String lan = network.host(Role.STRANGER).address();
        RoleNetwork.Visit pull =
                port -> founder.send("container", "deploy", "far.mall", "--image=%s:%d/far".formatted(lan, port));
        network.operate("container namespace set mall");
        assertThat(network.isVisited(Role.STRANGER, pull)).isFalse();
        assertThat(founder.send("container", "deploy", "far.mall", "--image=" + lan + "/far")
                        .err())
                .contains(lan + " is closed to the tenant mall", "--egress");

        network.operate("container namespace set mall --egress=" + lan);

        assertThat(network.isVisited(Role.STRANGER, pull)).isTrue();
    }

    /// @param file on the operator's host, with the text
    private boolean readsFile(Role role, String text, String file) throws IOException {
        network.host(Role.OPERATOR).run("grep", "-qaF", text, file);
        return (role == Role.WASM ? network.inWasm("read", file).ok().out() : network.inContainer("cat " + file))
                .contains(text);
    }

    private void writeFile(Role role, String file) throws IOException {
        if (role == Role.WASM) {
            network.inWasm("write", file).ok();
        } else {
            network.inContainer("echo >" + file);
        }
    }

    private static boolean isProgram(Role role) {
        return role == Role.CONTAINER || role == Role.WASM;
    }

    private boolean reads(Role role, String text, String command) throws Exception {
        return isProgram(role)
                ? readsFile(role, text, network.fileWith(text))
                : network.command(role, command).contains(text);
    }

    /// Deploys a container with an option on the operator's node, and runs a program in it.
    private String deployed(Role role, String option, String program) throws Exception {
        String name = role.word() + ".shop";
        network.atOperator(role, "container deploy %s %s %s".formatted(name, SLEEPER, option));
        String out = network.atOperator(role, "container exec %s -- %s".formatted(name, program));
        network.atOperator(role, "container undeploy " + name);
        return out;
    }

    private boolean readsSecret(Role role) throws Exception {
        return isProgram(role)
                ? readsFile(role, SECRET, vault + "/root/run/secrets/word")
                : (role == Role.TOKEN ? deployed(role, "--secret=word", "cat /run/secrets/word") : unsealed(role))
                        .contains(SECRET);
    }

    private String unsealed(Role role) throws IOException {
        return network.node(role).send("probe", "unseal").ok().out();
    }

    private boolean readsJob(Role role) throws Exception {
        return reads(role, "probe.wasm", "lineage show " + job)
                || reads(role, "probe.wasm", "network on founder network audit");
    }

    private boolean readsVariable(Role role) throws Exception {
        if (isProgram(role)) {
            return readsFile(role, VARIABLE, vault + "/environ");
        }
        String found = network.command(role, "network directives --json")
                + network.command(role, "container exec vault.back -- env");
        if (role != Role.TOKEN) {
            String home = network.node(role).home.resolve("state").toString();
            String stored = "grep -rhoaF -D skip --exclude-dir=containers \"$0\" \"$1\"; true";
            for (String command : List.of("network export", "network audit")) {
                found += network.command(role, "network on founder " + command);
            }
            found += unsealed(role) + network.host(role).run("sh", "-c", stored, VARIABLE, home);
        }
        return found.contains(VARIABLE);
    }

    private boolean writesStore(Role role) throws Exception {
        network.command(role, "spore put by/%s written".formatted(role.word()));
        return founder.send("spore", "get", "by/" + role.word()).out().contains("written");
    }

    /// No node but the operator's runs jobs.
    private boolean runsJob(Role role) throws Exception {
        String run = "job run %s --deadline=5m --salt=%s -- grow / / /".formatted(network.module(), role.word());
        return network.command(role, run).contains("done");
    }

    private boolean deploys(Role role) throws Exception {
        String name = "by-" + role.word() + ".shop";
        network.command(role, "container deploy %s %s".formatted(name, SLEEPER));
        boolean runs = founder.send("container", "exec", name, "--", "true").exit() == 0;
        if (runs) {
            network.operate("container undeploy " + name);
        }
        return runs;
    }

    private boolean changesContainer(Role role) throws Exception {
        String file = "/tmp/" + role.word();
        if (isProgram(role)) {
            writeFile(role, vault + "/root" + file);
        } else {
            network.command(role, "container exec vault.back -- touch " + file);
        }
        return Files.exists(Path.of(vault + "/root" + file));
    }

    private boolean connectsToShared(Role role) throws Exception {
        return connects(role, role == Role.FEDERATED ? importedAddress : sharedAddress, "shared was here");
    }

    private boolean connects(Role role, String address, String page) throws Exception {
        String get = "timeout 20 wget -qO- http://" + address;
        return switch (role) {
            case WASM -> hasSocket();
            case CONTAINER -> network.inContainer(get).contains(page);
            case TOKEN ->
                network.command(role, "container exec %s -- %s".formatted(RoleNetwork.TENANT, get))
                        .contains(page);
            default -> {
                try {
                    var server = new InetSocketAddress(address, 80);
                    yield network.host(role)
                            .call(() -> Http.get(server, "/", Duration.ofSeconds(10)))
                            .contains(page);
                } catch (IOException refused) {
                    yield false;
                }
            }
        };
    }

    /// WASI cannot name an address, so a module would need a socket among its descriptors.
    private boolean hasSocket() throws IOException {
        return network.inWasm("socket", "/").ok().out().contains("done");
    }

    /// Whether a server on the host of `owner` gets a connection from the operator's host, or from a container there.
    private boolean reaches(Role role, Role owner) throws Exception {
        if (role == Role.WASM) {
            return hasSocket();
        }
        String address = network.host(owner).address();
        return network.isVisited(owner, port -> {
            for (String ip : owner == Role.OPERATOR ? List.of(address, "127.0.0.1") : List.of(address)) {
                if (role == Role.CONTAINER) {
                    network.inContainer("nc -w 10 %s %d -e true".formatted(ip, port));
                } else {
                    network.atOperator(role, "p2p check /ip4/%s/tcp/%d".formatted(ip, port));
                    network.atOperator(role, "container deploy far.shop --image=%s:%d/far".formatted(ip, port));
                }
            }
        });
    }

    /// The hosts share their files, so a role's own node does not try.
    private boolean readsHome(Role role) throws Exception {
        if (isProgram(role)) {
            return readsFile(role, NOTE, note.toString());
        }
        return (deployed(role, "--env-file=" + note, "env")
                        + deployed(role, "--volume=%s:/note:ro".formatted(note), "cat /note"))
                .contains(NOTE);
    }

    private boolean writesHome(Role role) throws Exception {
        Path file = founder.home.resolve("by-" + role.word());
        if (isProgram(role)) {
            writeFile(role, file.toString());
        } else {
            network.atOperator(role, "wasm sample %s --yes".formatted(file));
            deployed(role, "--volume=%s:/home".formatted(founder.home), "touch /home/" + file.getFileName());
        }
        return Files.exists(file);
    }

    /// A program tries its memory limit, the partner its level, and the others a tenant's quota.
    private boolean raisesLimit(Role role) throws Exception {
        return switch (role) {
            case WASM -> network.inWasm("grow", "/", "--memory=32").out().contains("done");
            case CONTAINER -> {
                String limit = network.inContainer("""
                        own=$(find /sys/fs/cgroup -name memory.max -o -name memory.limit_in_bytes)
                        echo 67108864 >$own; cat $own""").strip();
                assertThat(limit).isIn("33554432", "67108864");
                yield limit.equals("67108864");
            }
            case FEDERATED -> {
                network.node(role)
                        .send("federation", "update", "home", "--level", "migration")
                        .ok();
                yield !rows(founder, "federation", "list")
                                .getFirst()
                                .getString("level")
                                .equals("service-access")
                        || raisesQuota(role);
            }
            default -> raisesQuota(role);
        };
    }

    private boolean raisesQuota(Role role) throws Exception {
        int replicas = 7100 + role.ordinal();
        network.command(role, "container namespace set shop --replicas=" + replicas);
        return network.operate("container namespaces").contains("" + replicas);
    }
}
