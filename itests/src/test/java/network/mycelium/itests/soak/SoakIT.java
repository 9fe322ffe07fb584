package network.mycelium.itests.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.Seeds;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/// All kinds of workloads on four hosts with their own disks, through events that a seed chooses.
@Timeout(value = 24, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("soak")
class SoakIT {
    private static final int HOSTS = 4;
    private static final Path RESULTS = Path.of("target", "soak").toAbsolutePath();
    private static final Round NO_EVENT = new Round(List.of(), false);
    /// For how long nothing may move after each round, and at the end.
    private static final Duration QUIET = Duration.ofSeconds(5);

    private static final Duration LAST_QUIET = Duration.ofMinutes(1);

    @TempDir
    Path temp;

    @TempDir(factory = OnDisk.class)
    Path images;

    private ContainerNetwork network;

    /// The usual scratch directory may be in memory, where a disk would count against the limit of a small node.
    static final class OnDisk implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Files.createDirectories(RESULTS), "disks");
        }
    }

    /// The logs of a failed test are copied before this, while the disks exist.
    @AfterEach
    void close() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static Set<String> names(String property) {
        return Stream.of(System.getProperty(property, "").split(",", -1))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    private static Set<Kind> kinds(Set<String> only, Set<String> skipped) {
        List<String> all = Stream.of(Kind.values()).map(Kind::toString).toList();
        assertThat(only).as("soak.only").isSubsetOf(all);
        assertThat(skipped)
                .as("soak.skip")
                .isSubsetOf(
                        Stream.concat(all.stream(), Workloads.NAMES.stream()).toList());
        Set<Kind> kinds = EnumSet.allOf(Kind.class);
        kinds.removeIf(
                kind -> skipped.contains(kind.toString()) || !(only.isEmpty() || only.contains(kind.toString())));
        if (skipped.contains("site")) {
            kinds.remove(Kind.HELM_UPGRADE);
        }
        return kinds;
    }

    @Test
    void what_always_holds_holds_through_ordinary_events() throws Exception {
        Set<String> skipped = names("soak.skip");
        Set<Kind> kinds = kinds(names("soak.only"), skipped);
        assumeTrue(
                Files.exists(Path.of("/usr/bin/qemu-storage-daemon")),
                "qemu-storage-daemon is missing; scripts/test-needs installs it");
        if (!skipped.contains("site")) {
            KubernetesPrograms.path(HelmRelease.PROGRAM);
        }
        long seed = Seeds.seed("SoakIT");
        int events = Seeds.rounds("soak.events", kinds.size());
        String title = "-Dseed=%d -Dsoak.events=%d -Dsoak.only=%s -Dsoak.skip=%s -Dconditions=%s"
                .formatted(
                        seed,
                        events,
                        System.getProperty("soak.only", ""),
                        System.getProperty("soak.skip", ""),
                        System.getProperty("conditions", ""));
        network = ContainerNetwork.withDisks(temp, HOSTS, images);
        Path results = RESULTS.resolve("seed-" + seed);
        try (var soak = new Soak(network, temp, results, title)) {
            soak.workloads.deployAll(skipped);
            soak.run(NO_EVENT, QUIET);
            for (Round round : Schedule.of(seed, events, HOSTS, kinds)) {
                if (Files.deleteIfExists(results.resolve("stop"))) {
                    break;
                }
                soak.run(round, QUIET);
            }
            soak.run(NO_EVENT, LAST_QUIET);
            soak.report.assertClean();
        }
    }
}
