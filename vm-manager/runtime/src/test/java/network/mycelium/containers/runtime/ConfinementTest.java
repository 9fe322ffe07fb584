package network.mycelium.containers.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.spec.Restart;
import network.mycelium.containers.runtime.spec.Security;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a container cannot do, and what it cannot take.
class ConfinementTest {
    @TempDir
    Path folder;

    @Test
    void a_program_has_few_rights_and_gains_none() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            String said = Lab.said(runtime, lab.spec("few", """
                            exec 2>&1
                            grep -E 'NoNewPrivs|^Seccomp:|CapEff|CapBnd' /proc/self/status
                            unshare -U true || echo no namespaces
                            mount -t tmpfs none /tmp || echo no mounts
                            echo 1 >/proc/sys/kernel/panic || echo no settings
                            head -c1 /proc/kcore 2>/dev/null | wc -c
                            ls /sys/firmware | wc -l
                            id""").user("web").build());
            assertTrue(said.contains("NoNewPrivs:\t1"), said);
            assertTrue(said.contains("Seccomp:\t2"), said);
            assertTrue(said.contains("no namespaces\n"), said);
            assertTrue(said.contains("no mounts\n"), said);
            assertTrue(said.contains("no settings\n"), said);
            assertTrue(said.contains("0\n0\nuid=33(web) gid=34(web) groups=50(logs)\n"), said);
        }
    }

    @Test
    void what_it_writes_stays_its_own() throws Exception {
        var lab = new Lab(folder);
        Path shared = Files.createDirectory(folder.resolve("shared"));
        try (var runtime = lab.runtime()) {
            var writing = "echo x >/etc/mine; echo x >/shared/file; echo x >/scratch/file; ls /etc /scratch";
            String said = Lab.said(
                    runtime,
                    lab.spec("free", writing)
                            .mounts(List.of(new Mount(shared, "/shared", false, false), Mount.inMemory("/scratch")))
                            .build());
            assertTrue(said.contains("mine"), said);
            assertTrue(Files.notExists(lab.layer.resolve("etc/mine")));
            assertEquals("x\n", Files.readString(shared.resolve("file")));

            said = Lab.said(
                    runtime,
                    lab.spec("bound", "echo x >/etc/mine; echo x >/shared/other; echo x >/scratch/file && echo scratch")
                            .security(new Security(true, false, true, Set.of()))
                            .mounts(List.of(new Mount(shared, "/shared", true, false), Mount.inMemory("/scratch")))
                            .build());
            assertTrue(said.contains("/etc/mine: Read-only") && said.contains("/shared/other: Read-only"), said);
            assertTrue(said.contains("scratch\n"), said);
        }
    }

    @Test
    void scratch_space_is_as_large_as_the_memory_that_it_may_use() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            String said = Lab.said(
                    runtime,
                    lab.spec("scratch", "grep /scratch /proc/self/mounts")
                            .limits(new Limits(48 << 20, 0, 0, List.of()))
                            .mounts(List.of(Mount.inMemory("/scratch")))
                            .build());
            assertTrue(said.contains("size=49152k"), said);
        }
    }

    @Test
    void who_wants_more_memory_than_allowed_is_killed_and_that_is_told() throws Exception {
        var lab = new Lab(folder);
        var events = new CopyOnWriteArrayList<Event>();
        try (var runtime = lab.runtime()) {
            runtime.listen(events::add);
            var limits = new Limits(16 << 20, 0.5, 20, List.of());
            Container greedy = runtime.start(lab.spec("greedy", "dd if=/dev/zero of=/dev/null bs=64M count=1")
                    .limits(limits)
                    .build());
            greedy.await();
            assertEquals(137, greedy.exitCode());
            Lab.await(
                    "it is told",
                    () -> events.stream()
                            .anyMatch(event ->
                                    event.container().equals("greedy") && event.kind() == Event.Kind.OUT_OF_MEMORY));

            // One of its children is killed, and it goes on.
            Container parent =
                    runtime.start(lab.spec("parent", "dd if=/dev/zero of=/dev/null bs=64M count=1; echo $?; sleep 100")
                            .limits(limits)
                            .build());
            Lab.await(
                    "it is told",
                    () -> events.stream()
                            .anyMatch(event ->
                                    event.container().equals("parent") && event.kind() == Event.Kind.OUT_OF_MEMORY));
            assertEquals(Container.State.RUNNING, parent.state());
            assertEquals(1, parent.usage().outOfMemory());
            assertTrue(parent.usage().processes() > 0);
            assertTrue(parent.usage().memoryBytes() > 0);
            assertTrue(parent.usage().processorTime().toNanos() > 0);
        }
    }

    @Test
    void processes_are_counted() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            // The threads of runc's init process count too, and a busy host needs more of them.
            String said = Lab.said(
                    runtime,
                    lab.spec("many", "i=0; while [ $i -lt 40 ]; do sleep 60 & i=$((i+1)); done")
                            .limits(new Limits(0, 0, 32, List.of()))
                            .build());
            assertTrue(said.contains("can't fork"), said);
        }
    }

    @Test
    void devices_are_there_if_they_are_given() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            String probe = "head -c 1 /dev/fuse; ls /dev/fuse";
            assertTrue(Lab.said(runtime, lab.spec("without", probe).build()).contains("No such file"));
            String said = Lab.said(
                    runtime,
                    lab.spec("with", probe)
                            .limits(new Limits(0, 0, 0, List.of("/dev/fuse")))
                            .restart(Restart.NO)
                            .build());
            // It can be opened, and reads nothing before it is mounted.
            assertTrue(said.contains("/dev/fuse\n") && !said.contains("No such file"), said);
        }
    }
}
