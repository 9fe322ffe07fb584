package network.mycelium.updater;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.updater.UpdatedNode.Regression;
import network.mycelium.updater.archive.ArchiveExtractor;
import network.mycelium.updater.archive.ArchiveSource;
import network.mycelium.updater.archive.SignedArchive;
import network.mycelium.updater.slot.Slots;

/// A host on which version 1.0.0 is installed. The real script chooses and starts a [TestRelease], whose stand-in for
/// Java exits at once; the real updater then acts here as that node's would.
final class SimulatedHost implements UpdatedNode, ArchiveSource {
    /// Counts the commands of `slots.sh`, and kills the script and its child before one of them.
    private static final String PRELUDE = """
            unset BASH_ENV
            sync() { :; }
            sleep() { command sleep "${TICK:-0.005}"; }
            count() {
              [[ $1 = *slots.sh && $2 != await && $BASH_SUBSHELL = 0 ]] || return 0
              echo step >&2
              [ $((--BUDGET)) != 0 ] || kill -KILL ${node:-} $$
            }
            set -T
            trap 'count "${BASH_SOURCE[0]:-}" "${FUNCNAME[0]:-}"' DEBUG
            """;

    final Path home;
    final Path installed;
    final FaultyDisk disk;
    final Slots slots;
    final Map<String, SignedArchive> published = new HashMap<>();
    /// Each version that booted.
    final List<String> boots = new ArrayList<>();

    Optional<String> wanted = Optional.empty();
    Optional<Regression> problem = Optional.empty();
    Updater.Settings settings = new Updater.Settings(Optional.empty(), Duration.ofSeconds(3), Duration.ofHours(1));
    Updater updater;
    int downloads;
    boolean restartRequested;

    private final Path prelude;
    private long nanos;

    SimulatedHost(Path directory, SignedArchive first) throws IOException {
        home = Files.createDirectories(directory.resolve("my home/cache")).getParent();
        Files.writeString(Files.createDirectory(home.resolve("state")).resolve("core.pub"), TestRelease.publicKey());
        installed = Files.createDirectory(directory.resolve("installed"));
        prelude = Files.writeString(directory.resolve("prelude"), PRELUDE);
        disk = new FaultyDisk(directory.resolve("trash"));
        ArchiveExtractor.extract(first, installed, disk);
        slots = new Slots(home, installed, disk);
    }

    ProcessBuilder script() {
        var builder = new ProcessBuilder(installed.resolve("mycelium").toString(), "up", "--no-shell");
        builder.environment().remove("MYCELIUM_JAVA_HOME");
        builder.environment()
                .putAll(Map.of(
                        "MYCELIUM_HOME", home.toString(),
                        "BASH_ENV", prelude.toString(),
                        "BUDGET", Integer.toString(disk.cutAt - disk.steps)));
        return builder.redirectErrorStream(true);
    }

    /// Runs the script, and starts the updater of the node that it booted last.
    void boot() throws IOException, InterruptedException {
        Process script = script().start();
        List<String> output = script.inputReader().lines().toList();
        disk.steps += (int) output.stream().filter("step"::equals).count();
        if (script.waitFor() == 137) {
            throw new FaultyDisk.PowerCut();
        }
        List<String[]> booted = output.stream()
                .filter(line -> line.startsWith("booted "))
                .map(line -> line.split(" ", 3))
                .toList();
        assertThat(output).doesNotContain("torn");
        assertThat(script.exitValue()).as("%s", output).isZero();
        assertThat(booted).as("%s", output).isNotEmpty();
        booted.forEach(line -> boots.add(line[1]));
        restartRequested = false;
        String slot = slots.slotOf(Path.of(booted.getLast()[2]));
        updater = new Updater(new Installer(home, slots, disk, this), this, settings, slot, () -> nanos);
    }

    /// Takes steps until the updater has nothing to do, asks for a restart, or has taken so many.
    void steps(int most) throws IOException, InterruptedException {
        for (int i = 0; i < most; i++) {
            Duration wait = updater.step();
            if (wait.equals(ControlLoop.UNTIL_WOKEN)) {
                return;
            }
            nanos += wait.toNanos();
        }
    }

    /// Directs a version, and runs with all restarts until nothing changes any more.
    void direct(String version) throws IOException, InterruptedException {
        wanted = Optional.of(version);
        steps(20);
        for (int restarts = 0; restartRequested; restarts++) {
            assertThat(restarts).as("restarts").isLessThan(3);
            boot();
            steps(20);
        }
    }

    String version() {
        return updater.running().version();
    }

    @Override
    public SignedArchive fetch(String version, Consumer<String> progress) throws IOException {
        downloads++;
        return Optional.ofNullable(published.get(version)).orElseThrow(() -> new IOException("no member has it"));
    }

    @Override
    public boolean isUp() {
        return true;
    }

    @Override
    public Optional<String> wantedVersion() {
        return wanted;
    }

    @Override
    public List<String> baseline() {
        return List.of("component weather");
    }

    @Override
    public Optional<Regression> regression(List<String> baseline) {
        assertThat(baseline).isEqualTo(baseline());
        return problem;
    }

    @Override
    public void restart() {
        restartRequested = true;
    }
}
