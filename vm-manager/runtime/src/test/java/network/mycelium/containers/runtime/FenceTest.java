package network.mycelium.containers.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.containers.runtime.spec.FenceFile;
import network.mycelium.containers.runtime.spec.Mount;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What runs once ends with its fence, whoever is dead or frozen.
@Tag("slow")
class FenceTest {
    /// Notes the time since the boot, in which fences are counted, again and again.
    private static final String SERVING = "while :; do cat /proc/uptime >>/served/times; sleep 0.02; done";

    /// How often the program may serve after its fence ended: half a second of its own work. A machine that stalls
    /// stops the program too, so a count holds where a time does not.
    private static final int LATE = 25;
    /// Outlasts any test.
    private static final Duration LONG = Duration.ofHours(1);
    /// Longer than the interval at which the guard reads the fence.
    private static final Duration TERM = Duration.ofSeconds(2);

    @TempDir
    Path folder;

    private Path fence;

    @BeforeEach
    void name_the_fence() {
        fence = folder.resolve("fence");
    }

    @Test
    void a_container_runs_as_long_as_its_fence_is_renewed() throws Exception {
        var lab = new Lab(folder);
        Path times = times();
        try (var runtime = lab.runtime()) {
            FenceFile.write(fence, Duration.ZERO);
            var spec = lab.spec("once", SERVING)
                    .fenceFile(fence)
                    .mounts(List.of(new Mount(times.getParent(), "/served", false, false)))
                    .build();
            assertThrows(RuntimeFault.class, () -> runtime.start(spec));

            FenceFile.write(fence, LONG);
            assertTrue(FenceFile.left(fence).toMinutes() > 50);
            Container once = runtime.start(spec);
            FenceFile.write(fence, TERM);
            double end = end();
            Lab.await("half of the term has passed", () -> uptime() > end - 0.9);
            FenceFile.write(fence, LONG);
            // A renewal that a stalled machine wrote too late promises nothing.
            if (uptime() < end) {
                Lab.await("it serves beyond the first term", () -> servedAfter(times, end) > LATE);
            }

            FenceFile.write(fence, Duration.ofMillis(100));
            once.await();
            assertEquals("its fence ended", once.fault());
        }
        Lab.await("nothing is left of it", () -> lab.remains().isEmpty());
    }

    @Test
    void a_killed_node_serves_no_longer_than_its_fence() throws Exception {
        endsInTime(node -> node.signal("KILL"));
    }

    @Test
    void a_frozen_node_without_a_watchdog_serves_no_longer_than_its_fence() throws Exception {
        endsInTime(node -> {
            node.signal("STOP");
            signal("watch", "KILL");
        });
    }

    @Test
    void a_frozen_node_with_a_frozen_watchdog_serves_no_longer_than_its_fence() throws Exception {
        endsInTime(node -> {
            node.signal("STOP");
            signal("watch", "STOP");
        });
    }

    @Test
    void a_killed_node_with_killed_supervisors_serves_no_longer_than_its_fence() throws Exception {
        endsInTime(node -> {
            node.signal("KILL");
            signal("run", "KILL");
        });
    }

    @Test
    void a_watchdog_that_dies_or_freezes_is_replaced() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            FenceFile.write(fence, LONG);
            runtime.start(lab.spec("once", "sleep 100").fenceFile(fence).build());
            for (String signal : List.of("KILL", "STOP")) {
                ProcessHandle first = scripts("watch").getFirst();
                NodeProcess.signal(first, signal);
                Lab.await("there is another one after " + signal, () -> {
                    List<ProcessHandle> now = scripts("watch");
                    return now.size() == 1 && !now.getFirst().equals(first);
                });
            }
        }
        Lab.await("nothing is left of it", () -> lab.remains().isEmpty());
    }

    private interface Harm {
        void to(NodeProcess node) throws Exception;
    }

    private void endsInTime(Harm harm) throws Exception {
        var lab = new Lab(folder);
        Path times = times();
        FenceFile.write(fence, LONG);
        try (var node = new NodeProcess(lab, "once", SERVING, fence.toString())) {
            Lab.await("it serves", () -> servedAfter(times, 0) > 0);
            harm.to(node);
            // The node's last renewal.
            FenceFile.write(fence, TERM);
            double end = end();

            Lab.await("the program has gone", () -> programs().isEmpty());
            assertTrue(uptime() >= end, "killed though the fence held until " + end);
            long late = servedAfter(times, end);
            assertTrue(late <= LATE, "served " + late + " times after the fence ended");
        }
        try (var runtime = lab.runtime()) {
            Container found = runtime.found().getFirst();
            found.await();
            assertEquals("its fence ended", found.fault());
        }
        Lab.await("nothing is left of it", () -> lab.remains().isEmpty());
    }

    private Path times() throws IOException {
        return Files.createFile(Files.createDirectory(folder.resolve("served")).resolve("times"));
    }

    private static long servedAfter(Path times, double moment) throws IOException {
        return Files.readAllLines(times).stream()
                .filter(line -> seconds(line) > moment)
                .count();
    }

    private static double uptime() throws IOException {
        return seconds(Files.readString(Path.of("/proc/uptime")));
    }

    private static double seconds(String line) {
        return Double.parseDouble(line.split(" ")[0]);
    }

    private double end() throws Exception {
        return seconds(Files.readString(fence)) / 100;
    }

    private List<ProcessHandle> programs() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("/served/times"))
                .filter(process -> !process.info().commandLine().orElse("").contains("-cp"))
                .toList();
    }

    private void signal(String what, String name) throws Exception {
        for (ProcessHandle script : scripts(what)) {
            NodeProcess.signal(script, name);
        }
    }

    private List<ProcessHandle> scripts(String what) {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        process.info().commandLine().orElse("").contains("supervisor.sh " + what + " " + folder))
                .toList();
    }
}
