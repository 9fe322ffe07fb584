package network.mycelium.updater;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.testing.Seeds;
import network.mycelium.updater.archive.ArchiveExtractor;
import network.mycelium.updater.archive.SignedArchive;
import network.mycelium.updater.slot.Slots;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Cuts the power before each step of the updater on the disk, and before each command of `slots.sh`.
@Tag("slow")
@Timeout(1800)
class PowerCutTest {
    /// @param earlier versions that were installed before
    /// @param result what runs in the end
    private record Scenario(List<String> earlier, String before, String directed, String result) {}

    private static final List<Scenario> SCENARIOS = List.of(
            new Scenario(List.of(), "1.0.0", "2.0.0", "2.0.0"),
            new Scenario(List.of("2.0.0", "3.0.0"), "3.0.0", "4.0.0", "4.0.0"),
            new Scenario(List.of("2.0.0"), "2.0.0", "6.6.6", "2.0.0"),
            new Scenario(List.of("2.0.0"), "2.0.0", "1.0.0", "1.0.0"));

    @TempDir
    Path temp;

    private final Map<String, SignedArchive> archives = new HashMap<>();

    @BeforeEach
    void release() throws IOException {
        for (String version : List.of("1.0.0", "2.0.0", "3.0.0", "4.0.0", "6.6.6")) {
            archives.put(version, new TestRelease(version, version.equals("6.6.6") ? "exit 70" : "").archive());
        }
    }

    /// A host that has taken the earlier updates, without the cost of running their scripts.
    private SimulatedHost host(Scenario scenario) throws Exception {
        try (Stream<Path> files = Files.walk(temp)) {
            for (Path file : files.skip(1).toList().reversed()) {
                Files.delete(file);
            }
        }
        var host = new SimulatedHost(temp, archives.get("1.0.0"));
        host.published.putAll(archives);
        String slot = Slots.INSTALLED;
        for (String version : scenario.earlier()) {
            slot = slot.equals("a") ? "b" : "a";
            host.slots.clear(slot);
            ArchiveExtractor.extract(archives.get(version), host.slots.incoming(), host.disk);
            host.slots.fill(slot);
            Files.writeString(
                    host.home.resolve("distributions/current"),
                    "%s\nsignature of 1.0.0\n%s\n60\n".formatted(slot, version));
        }
        var installer = new Installer(host.home, host.slots, host.disk, host);
        host.updater = new Updater(installer, host, host.settings, slot, () -> 0);
        host.disk.steps = 0;
        return host;
    }

    @Test
    void after_a_power_cut_at_any_step_the_old_or_the_new_version_boots_and_the_update_ends() throws Exception {
        record Point(Scenario scenario, int step) {}
        List<Point> points = new ArrayList<>();
        for (Scenario scenario : SCENARIOS) {
            SimulatedHost host = host(scenario);
            host.direct(scenario.directed());
            assertThat(host.version()).isEqualTo(scenario.result());
            IntStream.rangeClosed(1, host.disk.steps).forEach(step -> points.add(new Point(scenario, step)));
        }
        var random = new Random(Seeds.first());
        Collections.shuffle(points, random);
        int cuts = 0;
        for (int i = 0; cuts < Seeds.rounds("schedules", 1000); i++) {
            Point point = points.get(i % points.size());
            try {
                cuts += cutAndRecover(point.scenario(), point.step(), random) ? 1 : 0;
            } catch (AssertionError | IOException e) {
                throw new AssertionError(point + ": " + e.getMessage(), e);
            }
        }
        System.out.printf("%d power cuts at %d different points%n", cuts, Math.min(cuts, points.size()));
    }

    /// @return false if the update ended before that step, because the script waited less often
    private boolean cutAndRecover(Scenario scenario, int step, Random random) throws Exception {
        SimulatedHost host = host(scenario);
        host.disk.cutAt = step;
        try {
            host.direct(scenario.directed());
            return false;
        } catch (FaultyDisk.PowerCut cut) {
            host.disk.recover(random);
        }
        host.boot();
        assertThat(host.version()).isIn(scenario.before(), scenario.directed());
        host.direct(scenario.directed());
        assertThat(host.version()).isEqualTo(scenario.result());
        assertThat(host.updater.isOnTrial()).isFalse();
        assertThat(host.slots.distribution(host.slots.current()).version()).isEqualTo(scenario.result());
        assertThat(host.slots.incoming()).doesNotExist();
        return true;
    }

    @Test
    void a_disk_that_fills_up_at_any_step_delays_the_update() throws Exception {
        Scenario scenario = SCENARIOS.get(1);
        int delayed = 0;
        for (int step = 1; ; step++) {
            SimulatedHost host = host(scenario);
            host.disk.fullAt = step;
            host.wanted = Optional.of(scenario.directed());
            host.steps(1);
            if (host.restartRequested) {
                break;
            }
            assertThat(host.updater.obstacle()).contains("No space left");
            assertThat(host.slots.incoming()).doesNotExist();
            assertThat(host.slots.planned()).isEmpty();
            assertThat(host.slots.distribution(host.slots.current()).version()).isEqualTo(scenario.before());

            host.disk.fullAt = Integer.MAX_VALUE;
            host.steps(1);
            assertThat(host.slots.planned()).contains(new Slots.Entry("a", scenario.directed()));
            delayed++;
        }
        assertThat(delayed).isGreaterThan(50);
    }
}
