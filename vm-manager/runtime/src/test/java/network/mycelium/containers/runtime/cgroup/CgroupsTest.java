package network.mycelium.containers.runtime.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CgroupsTest {
    private static final String SECOND =
            "35 24 0:30 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate";

    private static final List<String> BOTH = List.of(
            "24 1 0:22 / /sys rw - sysfs sysfs rw",
            "33 24 0:28 / /sys/fs/cgroup/unified rw - cgroup2 cgroup2 rw",
            "34 24 0:29 / /sys/fs/cgroup/systemd rw - cgroup cgroup rw,xattr,name=systemd",
            "36 24 0:31 / /sys/fs/cgroup/cpu,cpuacct rw - cgroup cgroup rw,cpu,cpuacct",
            "37 24 0:32 / /sys/fs/cgroup/memory rw - cgroup cgroup rw,memory");

    @Test
    void version_2_has_one_tree_for_all() {
        Cgroups cgroups = Cgroups.of(List.of(SECOND));
        assertTrue(cgroups.unified());
        assertEquals(Path.of("/sys/fs/cgroup/m/web"), cgroups.folder("memory", "/m/web"));
        assertEquals(List.of(Path.of("/sys/fs/cgroup/m")), cgroups.services("/m"));
    }

    @Test
    void where_both_are_version_1_has_the_controllers() {
        Cgroups cgroups = Cgroups.of(BOTH);
        assertFalse(cgroups.unified());
        assertEquals(Path.of("/sys/fs/cgroup/cpu,cpuacct/m"), cgroups.folder("cpuacct", "/m"));
        assertEquals(
                List.of(Path.of("/sys/fs/cgroup/unified/m"), Path.of("/sys/fs/cgroup/systemd/m")),
                cgroups.services("/m"));
    }

    @Test
    void a_disabled_controller_is_missing_in_both_versions(@TempDir Path root) throws Exception {
        Files.writeString(root.resolve("cgroup.controllers"), "cpuset cpu io pids\n");
        Cgroups second = Cgroups.of(List.of(SECOND.replace("/sys/fs/cgroup", root.toString())));
        assertEquals(List.of("memory"), second.missing());
        assertTrue(second.warning().orElseThrow().contains("mycelium doctor"));
        assertEquals(List.of("pids"), Cgroups.of(BOTH).missing());
    }

    @Test
    void unreadable_controllers_are_reported_and_drop_no_limit(@TempDir Path root) {
        Cgroups cgroups = Cgroups.of(List.of(SECOND.replace("/sys/fs/cgroup", root.toString())));
        assertEquals(List.of(), cgroups.missing());
        assertTrue(cgroups.warning().orElseThrow().contains(root + "/cgroup.controllers"));
    }

    @Test
    void numbers_are_read_or_are_zero(@TempDir Path folder) throws Exception {
        Path events = Files.writeString(folder.resolve("memory.events"), "oom 3\noom_kill 2\n");
        Path current = Files.writeString(folder.resolve("memory.current"), "4096\n");
        assertEquals(2, Cgroups.number(events, "oom_kill"));
        assertEquals(4096, Cgroups.number(current, ""));
        assertEquals(0, Cgroups.number(folder.resolve("gone"), ""));
    }

    @Test
    void version_2_limits_swap_where_the_kernel_accounts_for_it(@TempDir Path root) throws Exception {
        Cgroups cgroups = Cgroups.of(List.of(SECOND.replace("/sys/fs/cgroup", root.toString())));
        Path group = Files.createDirectory(root.resolve("system.slice"));
        assertFalse(cgroups.limitsSwap());
        Files.createFile(group.resolve("memory.swap.max"));
        assertTrue(cgroups.limitsSwap());
    }
}
