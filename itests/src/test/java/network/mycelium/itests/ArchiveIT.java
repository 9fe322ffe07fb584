package network.mycelium.itests;

import static network.mycelium.itests.InstalledDistribution.execute;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.itests.InstalledDistribution.Result;
import network.mycelium.testkit.NodeProcess;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The archive that people download, as `./mycelium dist` makes it, unpacked into a path with a space.
@Tag("docs")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ArchiveIT {
    private static final long MAX_BYTES = 100_000_000;
    /// For the bill of materials, which is empty in tests.
    private static final long RESERVED_BYTES = 1_000_000;

    @TempDir
    static Path temp;

    private static Path dist;
    private static List<String> files;

    @BeforeAll
    static void unpack() throws Exception {
        dist = Files.createDirectory(temp.resolve("my apps"));
        Path archive = InstalledDistribution.dist(temp, "archive");
        execute(Map.of(), "tar", "-xzf", archive, "-C", dist, "--strip-components", 1)
                .ok();
        files = files(dist, "");
    }

    private static long bytes(List<String> some) throws IOException {
        long bytes = 0;
        for (String file : some) {
            // The runtime's modules link to one copy of their licence.
            bytes += Files.readAttributes(dist.resolve(file), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .size();
        }
        return bytes;
    }

    private static List<String> files(Path root, String below) throws IOException {
        try (Stream<Path> all = Files.walk(root.resolve(below))) {
            return all.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .toList();
        }
    }

    /// Java lists its flags and properties, and the launcher then finds no node.
    private static Result settings(String javaHome) throws Exception {
        var environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "MYCELIUM_JAVA_HOME",
                javaHome,
                "MYCELIUM_JAVA_OPTIONS",
                "-XshowSettings:properties -XX:+PrintCommandLineFlags");
        return execute(environment, dist.resolve("mycelium"), "--home", temp.resolve("none"), "node", "status");
    }

    @Test
    void it_has_its_licences_pages_sdk_and_runtime_but_no_aot_cache() throws Exception {
        assertThat(files)
                .containsAll(files(ForeignPeers.checkout(), "docs"))
                .contains("LICENSE", "NOTICE", "README.md", "CHANGELOG.md", "mycelium-sbom.json")
                .contains("mycelium", "runtime/bin/java", "scripts/dev", "sdk/template/pom.xml")
                .contains(
                        "share/man/man1/mycelium.1",
                        "share/bash-completion/completions/mycelium",
                        "share/zsh/site-functions/_mycelium",
                        "share/systemd/mycelium.service",
                        "share/systemd/containers.conf")
                .noneMatch(file -> file.startsWith("node.aot"));
    }

    @Test
    void it_takes_at_most_100_mb_without_the_optional_components() throws IOException {
        long optional = bytes(files(dist, "repository"));
        long core = bytes(files) - optional;
        System.out.printf("installed: %.1f MB, and %.1f MB of optional components%n", core / 1e6, optional / 1e6);
        assertThat(core + RESERVED_BYTES).isLessThanOrEqualTo(MAX_BYTES);
    }

    @Test
    void mycelium_java_home_wins_over_the_packaged_runtime_and_java_home_does_not() throws Exception {
        String jdk = System.getProperty("java.home");

        assertThat(settings("").output()).contains("java.home = " + dist.toRealPath() + "/runtime");
        assertThat(settings(jdk).output()).contains("java.home = " + jdk);
    }

    @Test
    void an_invalid_mycelium_java_home_is_an_error() throws Exception {
        Path old = Files.createDirectories(temp.resolve("java-17/bin")).getParent();
        Files.createSymbolicLink(old.resolve("bin/java"), dist.resolve("runtime/bin/java"));
        Files.writeString(old.resolve("release"), "JAVA_VERSION=\"17.0.15\"\n");

        for (Path invalid : List.of(old, temp.resolve("nowhere"))) {
            Result result = settings(invalid.toString());
            assertThat(result.exit()).isEqualTo(1);
            assertThat(result.output()).contains("invalid MYCELIUM_JAVA_HOME \"" + invalid + "\"");
        }
    }

    @Test
    void a_service_creates_its_aot_cache_in_the_background_and_uses_it_at_the_next_start() throws Exception {
        Path cache = Files.createDirectory(temp.resolve("cache"));
        Path copy = temp.resolve("copy");
        execute(Map.of(), "cp", "-al", dist, copy).ok();
        execute(Map.of(), "find", copy, "-name", "node.aot*", "-delete").ok();
        var service = List.of("env", "CACHE_DIRECTORY=" + cache, "MYCELIUM_TRAIN_AFTER=0");

        try (var node = NodeProcess.launch(service, copy, temp.resolve("service"))) {
            node.awaitReady();
            Path log = cache.resolve("node.aot.log");
            // It runs at the lowest priority.
            Awaitility.await().atMost(Duration.ofMinutes(10)).until(() -> {
                assertThat(execute(Map.of(), "grep", "-sE", "failed for|No AOT cache", log)
                                .output())
                        .isEmpty();
                return Files.exists(cache.resolve("node.aot.key")) && !Files.exists(log);
            });
        }
        try (var node = NodeProcess.launch(service, copy, temp.resolve("service"))) {
            Path maps = Path.of("/proc/%d/maps".formatted(node.awaitReady().pid()));
            assertThat(maps).content().contains(cache.toRealPath() + "/node.aot");
        }
        assertThat(copy.resolve("node.aot")).doesNotExist();
    }

    @Test
    void the_aot_cache_is_created_on_the_host_and_used_only_with_its_java_and_core() throws Exception {
        assertThat(settings("").output()).doesNotContain("node.aot");

        execute(Map.of(), dist.resolve("mycelium"), "train").ok();

        Path cache = dist.resolve("node.aot");
        System.out.printf("AOT cache: %.1f MB%n", Files.size(cache) / 1e6);
        assertThat(settings("").output()).contains("node.aot");
        assertThat(settings(System.getProperty("java.home")).output()).doesNotContain("node.aot");

        Path signature = dist.resolve("core.manifest.sig");
        byte[] signed = Files.readAllBytes(signature);
        Files.writeString(signature, "of another core");
        String withOtherCore = settings("").output();
        Files.write(signature, signed);
        assertThat(withOtherCore).doesNotContain("node.aot");

        execute(Map.of(), "truncate", "--size", Files.size(cache) / 2, cache).ok();
        try (var node = NodeProcess.launch(dist, temp.resolve("node"))) {
            assertThat(node.awaitReady().isAlive())
                    .as("a node boots with a truncated cache")
                    .isTrue();
        }
    }
}
