package network.mycelium.containers.runtime.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.containers.runtime.cgroup.Cgroups;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemdScopeTest {
    @ParameterizedTest
    @CsvSource({
        "cgroup2, 0::/init.scope, other, /system.slice/mycelium-1.scope",
        // Containers of an earlier release still run.
        "cgroup2, 0::/init.scope, mycelium-1,",
        "cgroup2, 0::/, other,",
        // Another namespace of processes, whose IDs systemd does not know.
        "cgroup2, 0::/user.slice/session-1.scope, other,",
        "cgroup, 0::/init.scope, other,"
    })
    void containers_get_a_scope_where_systemd_manages_version_2(
            String type, String first, String existing, String expected, @TempDir Path root) throws Exception {
        Files.createDirectory(root.resolve(existing));
        Cgroups cgroups = Cgroups.of(List.of("35 24 0:30 / %s rw - %s none rw".formatted(root, type)));

        assertThat(SystemdScope.of(cgroups, "mycelium-1", List.of(first))
                        .map(SystemdScope::group)
                        .orElse(null))
                .isEqualTo(expected);
    }
}
