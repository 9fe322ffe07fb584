package network.mycelium.testkit.hosts;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONArray;
import org.json.JSONObject;

/// A network of nodes `node0`, `node1` …, each on a host of its own, where containers are deployed. The first one is
/// its founder, and has a registry.
public final class ContainerNetwork implements AutoCloseable {
    private static final List<String> TOOLS = List.of("runc", "nft", "umoci", "skopeo");
    /// How `scripts/image` and `scripts/guest` report a program that is not installed.
    private static final Pattern NO_PROGRAM = Pattern.compile("no (image \\S+|guest): \\S+ is missing");
    /// The port of the founder's registry, on its loopback.
    public static final int REGISTRY = 5000;

    public final Laboratory laboratory;
    public final TestNetwork network;
    public final List<NodeProcess> nodes = new ArrayList<>();
    /// By host; empty if the homes are on the test's own file system.
    private final List<HostDisk> disks = new ArrayList<>();

    public ContainerNetwork(Path temp, int size) throws Exception {
        this(temp, size, new TestNetwork(temp));
    }

    /// @param network has the settings for the nodes, and no nodes yet; it is closed with this one
    public ContainerNetwork(Path temp, int size, TestNetwork network) throws Exception {
        this(temp, size, network, Optional.empty());
    }

    /// A network whose hosts each mount a [disk][#disk] of their own at `disk` in `temp`. It has the node's home.
    ///
    /// @param images the directory for the disks' files
    public static ContainerNetwork withDisks(Path temp, int size, Path images) throws Exception {
        assumeTrue(HostDisk.isAvailable(), "xfs_io is missing; scripts/test-needs installs it");
        return new ContainerNetwork(temp, size, new TestNetwork(temp), Optional.of(images));
    }

    private ContainerNetwork(Path temp, int size, TestNetwork network, Optional<Path> images) throws Exception {
        needed();
        laboratory = new Laboratory(temp, size);
        this.network = network;
        try {
            for (Host host : laboratory.hosts()) {
                host.under(network.conditions());
            }
            for (int i = 0; images.isPresent() && i < size; i++) {
                disks.add(new HostDisk(host(i), images.get().resolve("disk" + i), temp.resolve("disk/node" + i)));
            }
            setting(temp.resolve(home(0)), "registry.port = " + REGISTRY);
            List<Callable<NodeProcess>> boots = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                int number = i;
                boots.add(() -> boot(number));
            }
            nodes.addAll(network.found(TestNetwork.boot(boots)));
            for (NodeProcess node : nodes) {
                node.await("all members")
                        .until(() -> rows(node, "network", "members").size() == size);
            }
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
    }

    /// Why this machine cannot have such a network, if it cannot.
    public static Optional<String> missing() {
        return Laboratory.missing()
                .or(() -> TOOLS.stream()
                        .filter(tool -> Stream.of("/usr/sbin", "/usr/bin", "/sbin", "/bin", "/usr/local/bin")
                                .noneMatch(folder -> new File(folder, tool).canExecute()))
                        .findFirst()
                        .map(tool -> tool + " is missing; scripts/test-needs installs it"));
    }

    /// Skips the test that needs such a network where it cannot be had.
    private static void needed() {
        Optional<String> missing = missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    }

    private static void setting(Path home, String line) throws IOException {
        Path config = home.resolve("config/network.mycelium.containers.conf");
        Files.createDirectories(config.getParent());
        Files.writeString(config, line + "\n");
    }

    /// Boots a node on its host, or boots it again.
    public NodeProcess boot(int number) throws Exception {
        return network.node(home(number), host(number).prefix());
    }

    private String home(int number) {
        return (disks.isEmpty() ? "node" : "disk/node") + number;
    }

    /// The disk of a host, in a network [#withDisks].
    public HostDisk disk(int number) {
        return disks.get(number);
    }

    /// The same for one that was there.
    public void bootAgain(int number) throws Exception {
        host(number).connect(true);
        nodes.set(number, boot(number));
    }

    /// A power cut of one host: its cable is pulled, and all its processes are killed, with its containers, virtual
    /// machines and all that these have in memory. It is connected again when it [boots][#bootAgain].
    /// A host with its own disk also loses its unsynced writes, mounts, interfaces and firewall rules.
    public void cutPower(int number) throws Exception {
        Host host = host(number);
        host.connect(false);
        if (!disks.isEmpty()) {
            disk(number).crash();
        }
        nodes.get(number).kill();
        Inhabitants.end(nodes.get(number).home, List.of(host.namespaces()));
        if (!disks.isEmpty()) {
            host.reboot();
            disk(number).mount();
        }
    }

    /// Waits until so many nodes vote on who gets fences. Before that the next fault may take their majority.
    public void awaitVoters(int count) {
        TestNetwork.awaitVoters(nodes.getFirst(), count);
    }

    public Host host(int number) {
        return laboratory.host(number);
    }

    /// Has the founder's registry take an image, as anybody would who made one.
    public void push(String name) throws Exception {
        nodes.getFirst().send("component", "load", "containers").ok();
        String layout = image(name);
        awaitAnswer(new InetSocketAddress("127.0.0.1", REGISTRY), "/v2/");
        host(0).run(
                        "skopeo",
                        "copy",
                        "--quiet",
                        "--dest-tls-verify=false",
                        "oci:" + layout + ":latest",
                        "docker://127.0.0.1:" + REGISTRY + "/" + name + ":latest");
    }

    /// Builds an image with `scripts/image`. The test is skipped only if a program for that is not installed.
    ///
    /// @return the directory of its OCI layout
    public static String image(String name) throws Exception {
        String script = System.getProperty("mycelium.checkout") + "/scripts/image";
        Process process = new ProcessBuilder(script, name).start();
        String layout = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        int exit = process.waitFor();
        assumeFalse(exit != 0 && NO_PROGRAM.matcher(errors).find(), errors);
        assertThat(exit).as("scripts/image %s: %s", name, errors).isZero();
        return layout;
    }

    /// Deploys by the founder, and waits until all replicas serve.
    ///
    /// @param words as of `container deploy`; the first is the name
    /// @return where the service is reached on each host, at its first port; port 0 if it has none
    public InetSocketAddress deploy(String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of("deploy"));
        all.addAll(List.of(words));
        all.add("--json");
        var said = new JSONObject(container(all.toArray(String[]::new)).ok().out());
        JSONArray reached = said.getJSONArray("reached");
        String port = reached.isEmpty() ? "0" : reached.getString(0).replaceAll(".*:|/.*", "");
        return new InetSocketAddress(said.getString("address"), Integer.parseInt(port));
    }

    /// Ends a deployment, and waits until no host has a container of it.
    public void undeploy(String name) throws IOException {
        container("undeploy", name).ok();
        awaitGone(name);
    }

    /// Waits until no host has a container of a deployment.
    public void awaitGone(String name) {
        for (int i = 0; i < nodes.size(); i++) {
            int host = i;
            if (nodes.get(i).isAlive()) {
                nodes.get(i)
                        .await("the end of " + name)
                        .untilAsserted(() -> assertThat(containers(name, host)).isEmpty());
            }
        }
    }

    /// Gives the founder a command about containers.
    public NodeProcess.Answer container(String... words) throws IOException {
        return nodes.getFirst()
                .send(Stream.concat(Stream.of("container"), Stream.of(words)).toArray(String[]::new));
    }

    /// The nodes where replicas of a service serve, by their numbers, as the founder knows it.
    public List<Integer> holders(String name) throws IOException {
        return rows(nodes.getFirst(), "container", "services", name).stream()
                .filter(replica -> replica.getString("serving").equals("yes"))
                .map(replica -> number(replica.getString("node")))
                .sorted()
                .toList();
    }

    private static int number(String node) {
        return node.equals("founder") ? 0 : Integer.parseInt(node.substring("node".length()));
    }

    /// Asks a server from a host.
    public String ask(int host, InetSocketAddress server, String path) throws IOException {
        return host(host)
                .call(() -> Http.get(server, path, Duration.ofSeconds(10)))
                .strip();
    }

    /// Waits until a service answers on the founder's host. Hosts whose nodes have nothing to do with containers do not
    /// know the addresses of services.
    public void awaitAnswer(InetSocketAddress server, String path) {
        nodes.getFirst()
                .await("a response of " + server)
                .untilAsserted(() -> assertThat(ask(0, server, path)).isNotEmpty());
    }

    /// Own addresses of the containers that a host has of a service, as its kernel knows them: also while the node does
    /// not answer.
    public List<String> containers(String name, int host) throws IOException {
        Matcher cables = Pattern.compile("alias mycelium %s\\S* ([0-9.]+)".formatted(Pattern.quote(name)))
                .matcher(host(host).run("ip", "-o", "link", "show", "type", "veth"));
        return cables.results().map(cable -> cable.group(1)).toList();
    }

    @Override
    public void close() throws Exception {
        try {
            network.close();
        } finally {
            laboratory.close();
        }
    }
}
