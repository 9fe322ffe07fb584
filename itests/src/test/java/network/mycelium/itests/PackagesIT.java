package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What `./mycelium dist` makes, as somebody gets it who has nothing but a Debian.
@Timeout(value = 40, unit = java.util.concurrent.TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("docs")
class PackagesIT {
    private static final Path TARGET = ForeignPeers.checkout().resolve("target");
    private static final String DEBIAN = "mycelium_.*\\.deb";
    private static final String INSTALLED = "readlink ~/.local/bin/mycelium; ls -A ~/.local/lib/mycelium";

    @TempDir
    static Path temp;

    private static CleanRoot root;

    @BeforeAll
    static void install() throws Exception {
        Assumptions.assumeTrue(Boolean.getBoolean("packages"), "packages are tried with -Ppackages alone");
        for (String tool : List.of("debootstrap", "runc", "umoci")) {
            Assumptions.assumeTrue(
                    CleanRoot.run("which", tool).exit() == 0, "packages are not tried: " + tool + " is missing");
        }
        CleanRoot.run(
                        "env",
                        "checkout=" + ForeignPeers.checkout(),
                        "dist=" + Core.dist(),
                        "java_home=" + System.getProperty("java.home"),
                        ForeignPeers.checkout().resolve("scripts/dist"))
                .ok();
        root = new CleanRoot(temp.resolve("root"), "adduser", "curl", "ca-certificates");
        root.as("root", "useradd -m -s /bin/bash ada").ok();
        Path packages = Files.createDirectories(root.folder.resolve("srv/packages"));
        for (Path file : made("install.sh|.*\\.(tgz|sig)|" + DEBIAN)) {
            Files.copy(file, packages.resolve(file.getFileName()));
        }
        CleanRoot.run("chmod", "755", packages.resolve("install.sh")).ok();
    }

    @AfterAll
    static void end() throws Exception {
        if (root != null) {
            root.close();
        }
    }

    /// Packages of this version, by their names.
    private static List<Path> made(String name) throws IOException {
        try (Stream<Path> files = Files.list(TARGET)) {
            return files.filter(file -> file.getFileName().toString().matches(name))
                    .toList();
        }
    }

    private static String inRoot(String folder) {
        return root.folder.resolve(folder).toString();
    }

    @Test
    void the_debian_package_installs_runs_updates_and_leaves_only_its_data() throws Exception {
        Set<String> before = root.files();
        assertThat(root.as("root", "dpkg -i /srv/packages/*.deb").ok().output()).contains("systemctl start mycelium");
        assertThat(Path.of(inRoot("etc/systemd/system/multi-user.target.wants")))
                .isDirectoryContaining("glob:**/mycelium.service");

        assertThat(root.folder.resolve("usr/lib/mycelium/node.aot")).isNotEmptyFile();

        String service = "MYCELIUM_HOME=/var/lib/mycelium exec mycelium up --no-shell";
        root.boot("mycelium", service);
        // Root means the node of the service; somebody else sees none.
        String peer = root.as("root", "mycelium p2p addresses").ok().output().replaceFirst("(?s).*/p2p/(\\w+).*", "$1");
        assertThat(root.as("ada", "mycelium node status").exit()).isEqualTo(69);
        assertThat(typed("mycelium component hist\t\r").output()).contains("mycelium component history");

        root.as("root", "echo MYCELIUM_JAVA_OPTIONS=-Xmx300m >>/etc/default/mycelium")
                .ok();
        Files.copy(newer(made(DEBIAN).getFirst(), temp), root.folder.resolve("tmp/newer.deb"));
        root.as("root", "dpkg -i /tmp/newer.deb").ok();
        assertThat(Files.readString(root.folder.resolve("etc/default/mycelium")))
                .contains("-Xmx300m");
        root.as("root", "mycelium node stop").ok();
        root.awaitEnd();
        root.boot("mycelium", service);
        assertThat(root.as("root", "mycelium p2p addresses").ok().output()).contains(peer);
        root.as("root", "mycelium node stop").ok();
        root.awaitEnd();

        root.as("root", "dpkg -r mycelium").ok();
        assertThat(root.folder.resolve("usr/bin/mycelium")).doesNotExist();
        assertThat(root.folder.resolve("var/lib/mycelium/state")).isNotEmptyDirectory();
        String purged = root.as("root", "dpkg -P mycelium").ok().output();
        assertThat(root.folder.resolve("var/lib/mycelium/state/node.key")).isNotEmptyFile();
        root.as("root", purged.replaceFirst("(?s).*To delete them: ([^\n]*).*", "$1"))
                .ok();
        // Names what is too much or missing alone.
        assertThat(root.files()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(root.as("root", "getent passwd mycelium").exit()).isNotZero();
    }

    /// What a bash on a terminal shows after these keys.
    private static CleanRoot.Result typed(String keys) throws Exception {
        Files.writeString(
                root.folder.resolve("tmp/keys"),
                ". /usr/share/bash-completion/completions/mycelium\r" + keys + "exit\r");
        return root.as("root", "TERM=dumb script -qec 'bash --norc -i' /dev/null </tmp/keys");
    }

    /// The same package by a higher version.
    static Path newer(Path original, Path scratch) throws Exception {
        Path unpacked = scratch.resolve("newer");
        CleanRoot.run("dpkg-deb", "-R", original, unpacked).ok();
        Path control = unpacked.resolve("DEBIAN/control");
        Files.writeString(control, Files.readString(control).replaceFirst("(?m)^Version: .*", "Version: 99.0.0"));
        Path newer = scratch.resolve("newer.deb");
        CleanRoot.run("dpkg-deb", "-Zgzip", "-b", unpacked, newer).ok();
        return newer;
    }

    @Test
    void the_installer_needs_no_root_and_changes_nothing_unless_all_is_well() throws Exception {
        root.as("ada", "/srv/packages/install.sh").ok();
        root.as("ada", "test -s .local/lib/mycelium/*/node.aot").ok();
        root.boot("ada", ".local/bin/mycelium up --no-shell");
        assertThat(root.as("ada", ".local/bin/mycelium node status").ok().output())
                .contains("/home/ada");
        assertThat(root.as("ada", "/srv/packages/install.sh --uninstall").output())
                .contains("a node is running");
        root.as("ada", ".local/bin/mycelium node stop").ok();
        root.awaitEnd();
        String first = root.as("ada", INSTALLED).ok().output();

        // Damaged, forged, cut, without room, and for a machine without Java.
        root.as(
                        "root",
                        "cp -r /srv/packages /srv/forged && printf x | dd of=$(echo /srv/forged/*linux*.tgz) bs=1 seek=99 conv=notrunc")
                .ok();
        assertRefused("--from /srv/forged", "has an invalid signature");
        assertRefused("--from /srv/nowhere", "could not be downloaded");
        try (var server = new Cut()) {
            assertRefused("--from http://127.0.0.1:" + server.port(), "could not be downloaded");
        }
        assertThat(root.as("root", """
                        mount -t tmpfs -o size=80m,mode=777 tmpfs /mnt
                        runuser -u ada -- /srv/packages/install.sh --to /mnt/ada; find /mnt -type f""").output())
                .contains("200 MB of free space")
                .doesNotContain("/mnt/ada/lib/mycelium/");
        root.as("root", "sed \"s/^machines=.*/machines=' any '/\" /srv/packages/install.sh >/srv/packages/any.sh")
                .ok();
        assertThat(root.as("ada", "bash /srv/packages/any.sh").output()).contains("Java 25 or newer is required");
        assertThat(root.as("ada", INSTALLED).output()).isEqualTo(first);

        assertThat(root.as("ada", "cat /srv/packages/install.sh | bash -s -- --from /srv/packages")
                        .ok()
                        .output())
                .contains("Restart a running node to use it");
        assertThat(root.as("ada", INSTALLED).output())
                .isNotEqualTo(first)
                .contains(first.lines().skip(1).toList());
        root.as("ada", "/srv/packages/install.sh --uninstall").ok();
        assertThat(root.as("ada", "find .local -type f -o -type l").output()).isEmpty();
    }

    private static void assertRefused(String from, String why) throws Exception {
        CleanRoot.Result result = root.as("ada", "/srv/packages/install.sh " + from);
        assertThat(result.exit()).isNotZero();
        assertThat(result.output()).contains(why);
    }

    /// A server whose connections end in the midst of each file.
    private static final class Cut implements AutoCloseable {
        private final HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

        Cut() throws IOException {
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(200, 1 << 20);
                exchange.getResponseBody().write(new byte[1 << 10]);
                exchange.getResponseBody().flush();
                exchange.close();
            });
            server.start();
        }

        int port() {
            return server.getAddress().getPort();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }

    /// The installer takes OpenSSL where there is one.
    @Test
    void openssh_too_can_check_the_signatures() throws Exception {
        String key = Files.readAllLines(TARGET.resolve("install.sh")).stream()
                .filter(line -> line.startsWith("key="))
                .findFirst()
                .orElseThrow();
        Path signers = Files.writeString(
                temp.resolve("signers"), "mycelium ssh-ed25519 " + key.replaceAll("key=|'", "") + "\n");
        for (Path archive : made(".*\\.tgz")) {
            CleanRoot.run("sh", "-c", "ssh-keygen -Y verify -f $0 -I mycelium -n file -s $1.sig <$1", signers, archive)
                    .ok();
        }
    }

    private static void remove(JSONArray all, String name, String value) {
        for (int i = all.length() - 1; i >= 0; i--) {
            if (all.getJSONObject(i).getString(name).equals(value)) {
                all.remove(i);
            }
        }
    }

    /// On three machines that have this package and nothing else. `target/manual.txt` tells how long each command
    /// takes.
    @Test
    void whoever_follows_the_manual_has_a_network_that_outlives_a_machine() throws Exception {
        Assumptions.assumeTrue(ContainerNetwork.missing().isEmpty(), "the manual is not tried: it takes containers");
        var system = new CleanRoot(temp.resolve("system"), FollowedManual.PACKAGES);
        try (var manual = new FollowedManual(system.folder, made(DEBIAN).getFirst(), temp.resolve("machines"))) {
            try {
                assertThat(manual.follow(ForeignPeers.checkout().resolve("docs/first-network.md")))
                        .isEmpty();
            } finally {
                manual.write(TARGET.resolve("manual.txt"));
            }
        }
    }

    @Test
    void the_image_runs_as_a_container() throws Exception {
        Path layout = Files.createDirectory(temp.resolve("layout"));
        CleanRoot.run("tar", "-xf", made(".*-image-.*").getFirst(), "-C", layout)
                .ok();
        Path bundle = temp.resolve("bundle");
        CleanRoot.run("umoci", "unpack", "--image", layout + ":latest", bundle).ok();
        Path config = bundle.resolve("config.json");
        var json = new JSONObject(Files.readString(config));
        json.getJSONObject("process").put("terminal", false);
        // On the network of this machine, and with a home in the image in place of a volume.
        remove(json.getJSONObject("linux").getJSONArray("namespaces"), "type", "network");
        remove(json.getJSONArray("mounts"), "destination", "/var/lib/mycelium");
        Files.writeString(config, json.toString());

        String name = "mycelium-image-" + ProcessHandle.current().pid();
        Process container = new ProcessBuilder("runc", "run", "--bundle", bundle.toString(), name)
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("container.out").toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(Files.readString(temp.resolve("container.out")))
                            .contains("ready in"));
            assertThat(CleanRoot.run("runc", "exec", name, "mycelium", "node", "status")
                            .ok()
                            .output())
                    .contains("/var/lib/mycelium");
            CleanRoot.run("runc", "kill", name, "TERM").ok();
            assertThat(container.waitFor()).isEqualTo(143);
        } finally {
            CleanRoot.run("runc", "delete", "--force", name);
        }
    }
}
