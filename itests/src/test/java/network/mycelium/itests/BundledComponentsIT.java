package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.bootDelegationPackages;
import static org.ops4j.pax.exam.CoreOptions.bundle;
import static org.ops4j.pax.exam.CoreOptions.frameworkProperty;
import static org.ops4j.pax.exam.CoreOptions.frameworkStartLevel;
import static org.ops4j.pax.exam.CoreOptions.junitBundles;
import static org.ops4j.pax.exam.CoreOptions.systemPackage;
import static org.ops4j.pax.exam.CoreOptions.systemProperty;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.inject.Inject;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.node.command.Access;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.shell.Shell;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

/// Inside the whole core, with Pax Exam: each component of the built-in repository is loaded, used and unloaded.
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class BundledComponentsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Shell.User OPERATOR = new Shell.User("test", "test", Access.FULL, Shell.Origin.CONTROL_SOCKET);

    @Inject
    private BundleContext context;

    @Inject
    private ComponentManager manager;

    @Inject
    private RepositoryIndex index;

    @Inject
    private Shell shell;

    private interface Use {
        void run() throws Exception;
    }

    @Configuration
    public Option[] core() throws IOException {
        Path dist = Path.of(System.getProperty("mycelium.dist"));
        Path home = Files.createTempDirectory("bundled");
        for (String directory : List.of("config", "cache", "state", "data", "log", "run", "work")) {
            Files.createDirectories(home.resolve(directory));
        }
        for (var setting : Map.of(
                        "libp2p", "listen = /ip4/127.0.0.1/tcp/0",
                        "http", "port = 0",
                        "kubernetes", "port = 0",
                        "shell.ssh", "port = 0")
                .entrySet()) {
            Files.writeString(
                    home.resolve("config/network.mycelium." + setting.getKey() + ".conf"), setting.getValue() + "\n");
        }
        List<Option> options = new ArrayList<>();
        try (Stream<Path> files = Files.walk(dist.resolve("core"))) {
            files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .forEach(jar -> options.add(bundle(jar.toUri().toString()).startLevel(startLevel(jar))));
        }
        options.addAll(List.of(
                systemProperty("pax.exam.service.timeout").value("60000"),
                frameworkProperty("mycelium.home").value(home.toString()),
                frameworkProperty("mycelium.dist").value(dist.toString()),
                frameworkProperty("mycelium.start").value(Long.toString(System.currentTimeMillis())),
                frameworkProperty("felix.cm.pm").value("memory"),
                bootDelegationPackages("jdk.jfr"),
                // The launcher exports it for Karaf's base.
                systemPackage("org.apache.karaf.jaas.boot.principal"),
                frameworkStartLevel(100),
                junitBundles()));
        return options.toArray(Option[]::new);
    }

    /// In the order of the distribution's directories, after the bundles of Pax Exam.
    private static int startLevel(Path jar) {
        return 5 + Integer.parseInt(jar.getParent().getFileName().toString().substring(0, 2));
    }

    /// How each component is used. A new component fails the test until it is listed here.
    private Map<String, Use> uses() {
        Map<String, Use> uses = new TreeMap<>();
        uses.put("backup", () -> contains(run("node", "metrics"), "mycelium_backup_"));
        uses.put("bft", () -> contains(run("bft", "status"), "no validators"));
        uses.put("containers", () -> contains(run("container", "images"), "(none)"));
        uses.put("dashboard", () -> contains(get("/dashboard/"), "<title>Mycelium</title>"));
        uses.put("delta", () -> contains(run("delta", "list"), "(none)"));
        uses.put("federation", () -> contains(run("federation", "status"), "controlled"));
        uses.put("greeter", () -> contains(run("greeter:greet", "Ada"), "Hello, Ada!"));
        uses.put("http", () -> contains(run("http", "status"), port("http")));
        uses.put("ipfs", this::useIpfs);
        uses.put("ipfs-public", () -> contains(run("ipfs", "public"), "off"));
        uses.put("jobs", this::useJobs);
        uses.put("karaf-base", () -> assertRegistered("javax.management.MBeanServer"));
        uses.put("karaf-logging", () -> assertRegistered("org.ops4j.pax.logging.PaxLoggingService"));
        uses.put("mail", () -> assertRegistered("network.mycelium.telemetry.channel.AlertChannel"));
        uses.put("kubernetes", () -> contains(run("kubernetes", "kubeconfig"), "current-context"));
        uses.put("market", () -> contains(run("market", "offers"), "(none)"));
        uses.put("maven", this::useMaven);
        uses.put("mdns", this::useMdns);
        uses.put("mesh", () -> contains(run("topology", "health"), "overall"));
        uses.put("models", () -> contains(run("model", "status"), "ONNX Runtime"));
        uses.put("mqtt", () -> assertRegistered("network.mycelium.telemetry.sensor.SensorDriver"));
        uses.put("nat", () -> contains(run("p2p", "nat"), "reachability"));
        // The node listens only on loopback, so it sends nothing to the router of this host.
        uses.put(
                "portmap",
                () -> await("its status", () -> run("portmap", "status").contains("unavailable")));
        uses.put("ram", () -> contains(run("ram", "status"), "(none)"));
        uses.put("simulate", () -> contains(run("simulate", "growth", "--steps", "10"), "Simulated growth"));
        uses.put("spores", () -> contains(run("spore", "status"), "latent"));
        uses.put("ssh", this::useSsh);
        uses.put("telemetry", () -> contains(run("metrics", "query", "6 * 7"), "42"));
        uses.put("trust", () -> contains(run("trust", "list"), "founder"));
        uses.put("updater", () -> contains(run("distribution", "slots"), "running"));
        uses.put("wasm", () -> contains(run("wasm", "status"), "0 busy"));
        uses.put("websocket", () -> contains(run("websocket", "status"), "inbound"));
        return uses;
    }

    @Test
    public void each_component_is_loaded_used_and_unloaded() throws Exception {
        Set<String> bundled = index.search("").stream()
                .flatMap(ref -> index.componentOf(ref).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals("components of the built-in repository", uses().keySet(), bundled);
        await("the node is on the network", () -> execute(new ByteArrayOutputStream(), "network", "members") == 0);
        run(
                "network",
                "init",
                "test",
                "--recovery-file",
                home().resolve("codes").toString());
        run("node", "config", "network.mycelium.component", "linger.millis=0");
        run(
                "node",
                "config",
                "network.mycelium.libp2p.mdns",
                "interfaces=" + loopback().getName());
        Set<Long> core = bundleIds();
        for (String name : bundled) {
            run("component", "load", name);
            ComponentStatus status = manager.components().stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            assertEquals(name + ": " + status.problem(), ComponentStatus.State.ACTIVE, status.state());
            uses().get(name).run();
            run("component", "unload", name);
            await(name + " and all that it leased are gone", () -> bundleIds().equals(core));
            // The manager forgets a component after it has uninstalled the bundles.
            await(name + " is no longer listed", () -> manager.components().isEmpty());
        }
    }

    /// For a component that only other bundles use.
    private void assertRegistered(String service) throws Exception {
        assertEquals(service, 1, context.getAllServiceReferences(service, null).length);
    }

    private void useIpfs() throws Exception {
        // Its classes are in an embedded jar.
        run("node", "log-level", "network.mycelium.ipfs.core.car", "info");
        Path file = Files.writeString(home().resolve("file"), "some content");
        String cid = run("ipfs", "add", file.toString()).replaceAll("(?s).*?\\b(baf\\w+|Qm\\w+).*", "$1");
        contains(run("ipfs", "cat", cid), "some content");
    }

    private void useJobs() throws Exception {
        run("job", "list");
        Path file = Files.writeString(home().resolve("notes.txt"), "a draft");
        run("lineage", "commit", "notes", file.toString());
        contains(run("lineage", "list"), "notes");
    }

    private void useMaven() throws Exception {
        Path file = Files.writeString(home().resolve("features.xml"), """
                <features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0" name="test">
                  <feature name="shop" version="1.0.0"/>
                </features>""");
        contains(run("maven", "features", file.toString()), "shop");
    }

    private void useMdns() throws Exception {
        try (var socket = new MulticastSocket(0)) {
            socket.joinGroup(new InetSocketAddress(InetAddress.ofLiteral("224.0.0.251"), 0), loopback());
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            run("node", "config", "network.mycelium.libp2p.mdns", "port=" + socket.getLocalPort());
            var packet = new DatagramPacket(new byte[9000], 9000);
            socket.receive(packet);
            contains(new String(packet.getData(), ISO_8859_1), "_p2p");
        }
    }

    private void useSsh() throws Exception {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port("ssh")))) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            contains(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine(), "SSH-2.0");
        }
    }

    private String get(String path) throws Exception {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + port("http") + path).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private String port(String protocol) throws Exception {
        Path file = home().resolve("run/" + protocol + "-port");
        await(protocol + " listens", () -> Files.exists(file));
        return Files.readString(file).strip();
    }

    private static NetworkInterface loopback() throws IOException {
        return NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
    }

    private Path home() {
        return Path.of(context.getProperty("mycelium.home"));
    }

    private Set<Long> bundleIds() {
        return Stream.of(context.getBundles()).map(Bundle::getBundleId).collect(Collectors.toSet());
    }

    private int execute(ByteArrayOutputStream output, String... words) {
        return shell.execute(List.of(words), output, output, OPERATOR);
    }

    private String run(String... words) {
        var output = new ByteArrayOutputStream();
        int exit = execute(output, words);
        assertEquals(String.join(" ", words) + ": " + output.toString(UTF_8), 0, exit);
        return output.toString(UTF_8);
    }

    private static void contains(String text, String part) {
        assertTrue("expected " + part + " in: " + text, text.contains(part));
    }

    /// Awaitility is no bundle of this framework.
    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.call()) {
            assertTrue("timed out until " + what, System.nanoTime() - deadline < 0);
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }
}
