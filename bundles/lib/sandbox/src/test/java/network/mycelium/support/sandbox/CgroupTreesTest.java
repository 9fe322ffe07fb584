package network.mycelium.support.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Hosts other than this one, as directories.
class CgroupTreesTest {
    @TempDir
    Path top;

    private Path group(String name, String controllers) throws IOException {
        Path group = Files.createDirectories(top.resolve(name));
        Files.writeString(group.resolve("cgroup.controllers"), controllers + "\n");
        Files.writeString(group.resolve("cgroup.subtree_control"), "\n");
        Files.writeString(group.resolve("cgroup.procs"), "77\n");
        return group;
    }

    /// @param delegated the only cgroup that the init system has handed over
    private CgroupTrees unified(String own, Path delegated) {
        String mount = "35 24 0:30 / " + top + " rw,nosuid shared:9 - cgroup2 cgroup2 rw,nsdelegate";
        return new CgroupTrees(List.of(mount), List.of("0::" + own), delegated::equals);
    }

    @Test
    void a_delegated_service_moves_to_a_leaf_and_has_its_workers_beside_it() throws IOException {
        group("", "cpu memory pids");
        Path service = group("system.slice/mycelium.service", "cpu memory pids");
        assertThat(unified("/system.slice/mycelium.service", service)
                        .parent("memory")
                        .directory())
                .isEqualTo(service);
        assertThat(service.resolve("node/cgroup.procs")).hasContent("77");
        assertThat(service.resolve("cgroup.subtree_control")).hasContent("+memory");

        var worker = new WorkerCgroup(unified("/system.slice/mycelium.service/node", service), 78, Optional.empty());
        worker.limitMemory(1 << 20);
        worker.limitCpu(250);
        assertThat(worker.missing()).isEmpty();
        Path created = onlyWorkerIn(service);
        assertThat(created.resolve("cgroup.procs")).hasContent("78");
        assertThat(created.resolve("memory.max")).hasContent("1048576");
        assertThat(created.resolve("cpu.max")).hasContent("25000 100000");
        Files.writeString(created.resolve("memory.events"), "max 9\noom 0\noom_kill 1\n");
        assertThat(worker.exceededMemory()).as("the host ran out of memory").isFalse();
        Files.writeString(created.resolve("memory.events"), "max 9\noom 1\noom_kill 1\n");
        assertThat(worker.exceededMemory()).isTrue();
    }

    @Test
    void a_group_has_no_process_and_passes_its_controllers_to_its_workers() throws IOException {
        group("", "cpu memory pids");
        CgroupTrees trees = unified("/", top);
        var group = new WorkerCgroup(trees);
        group.limitMemory(2 << 20);
        var worker = new WorkerCgroup(trees, 78, Optional.of(group));
        worker.limitMemory(3 << 20);

        Path outer = onlyWorkerIn(top);
        assertThat(outer.resolve("cgroup.procs")).doesNotExist();
        assertThat(outer.resolve("cgroup.subtree_control")).hasContent("+memory");
        assertThat(outer.resolve("memory.max")).hasContent("2097152");
        assertThat(onlyWorkerIn(outer).resolve("cgroup.procs")).hasContent("78");
        Files.writeString(onlyWorkerIn(outer).resolve("memory.events"), "max 0\noom 0\noom_kill 1\n");
        assertThat(worker.killedForMemory()).isTrue();
        assertThat(worker.exceededMemory()).isFalse();
    }

    private static Path onlyWorkerIn(Path parent) {
        var found = parent.toFile().listFiles((_, name) -> name.startsWith("mycelium-worker-"));
        assertThat(found).hasSize(1);
        return found[0].toPath();
    }

    @Test
    void a_cgroup_that_is_not_delegated_stays_untouched() throws IOException {
        group("", "cpu memory pids");
        Path session = group("user.slice/session-1.scope", "memory");
        assertThat(unified("/user.slice/session-1.scope", top).parent("memory").directory())
                .isEqualTo(top);
        assertThat(session.resolve("node")).doesNotExist();
    }

    @Test
    void version_1_finds_the_own_cgroup_in_a_container_that_sees_only_that() throws IOException {
        String mount = "40 35 0:34 /docker/abc " + top + " rw - cgroup cgroup rw,cpu,cpuacct";
        var trees = new CgroupTrees(List.of(mount), List.of("3:cpu,cpuacct:/docker/abc"), _ -> false);
        assertThat(trees.parent("cpu")).isEqualTo(new CgroupTrees.Parent(top, false));
    }

    @Test
    void a_missing_controller_is_named_with_its_remedy() throws IOException {
        group("", "cpu pids");
        assertThatThrownBy(() -> unified("/", top).parent("memory")).hasMessageContaining("mycelium doctor");
        assertThatThrownBy(() -> new CgroupTrees(List.of(), List.of(), _ -> false).parent("cpu"))
                .hasMessage("this host has no cgroups");
    }
}
