package network.mycelium.containers.runtime.oci;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.containers.runtime.cgroup.Cgroups;
import network.mycelium.containers.runtime.device.HostDevices;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigTest {
    @ParameterizedTest
    @CsvSource({"4.19.0, false", "5.4.0-1, false", "5.10.0-28-amd64, false", "5.12.0, true", "6.1.0, true", "30.1, true"
    })
    void a_read_only_mount_includes_those_below_it_only_if_they_become_read_only(String kernel, boolean isRecursive) {
        var media = new Mount(Path.of("/srv/media"), "/media", true, false);

        assertThat(ContainerMounts.bind(media, media.source(), kernel)
                        .get("options")
                        .toString())
                .endsWith(isRecursive ? "ro, rbind, rro]" : "ro, bind]");
    }

    @Test
    void a_host_without_the_memory_controller_gets_the_other_limits(@TempDir Path root) throws Exception {
        Files.writeString(root.resolve("cgroup.controllers"), "cpu pids\n");
        Cgroups cgroups = Cgroups.of(List.of("35 24 0:30 / %s rw - cgroup2 cgroup2 rw".formatted(root)));
        ContainerSpec spec = ContainerSpec.of("web", List.of(root), List.of("sh"))
                .limits(new Limits(32 << 20, 1, 77, List.of()))
                .build();

        assertThat(new Config(spec, Confinement.NONE).container(cgroups, "/web", new HostDevices()))
                .contains("\"pids\"", "\"quota\"")
                .doesNotContain("\"memory\"");
    }
}
