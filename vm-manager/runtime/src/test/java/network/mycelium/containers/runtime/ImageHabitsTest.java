package network.mycelium.containers.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.runtime.oci.InitProgram;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Options;
import network.mycelium.containers.runtime.spec.Options.Ulimit;
import network.mycelium.containers.runtime.spec.Security;
import network.mycelium.containers.runtime.supervise.Runc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What images that were built for Docker expect of a runtime.
@Tag("slow")
class ImageHabitsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    private static ContainerSpec id(String name, String user, Path... layers) {
        return ContainerSpec.of(name, List.of(layers), List.of("sh", "-c", "id -u; echo $HOME"))
                .user(user)
                .build();
    }

    @Test
    void a_layer_may_repeat_and_users_are_found_in_the_merged_root() throws Exception {
        var lab = new Lab(folder);
        Path empty = Files.createDirectory(folder.resolve("empty"));
        Path store = Files.createDirectories(folder.resolve("low/store"));
        Files.writeString(store.resolve("passwd"), "app:x:77:77::/app:/bin/sh\n");
        Path linked = Files.createDirectories(folder.resolve("high/etc"));
        Files.createSymbolicLink(linked.resolve("passwd"), Path.of("/../store/passwd"));
        Path deleted = Files.createDirectories(folder.resolve("deleted/etc"));
        Runc.run(List.of("mknod", deleted.resolve("passwd").toString(), "c", "0", "0"), TIMEOUT);
        try (var runtime = lab.runtime()) {
            assertThat(Lab.said(
                            runtime, id("a", "app", lab.layer, empty, store.getParent(), empty, linked.getParent())))
                    .isEqualTo("77\n/app\n");
            assertThat(Lab.said(runtime, id("b", "33", lab.layer, deleted.getParent())))
                    .isEqualTo("33\n/\n");
        }
    }

    @Test
    void limits_and_sysctls_apply_also_to_a_network_that_a_user_namespace_joins() throws Exception {
        var lab = new Lab(folder);
        var options = new Options(
                false,
                List.of(),
                Map.of("nofile", new Ulimit(100, 200), "cpu", new Ulimit(-1, -1)),
                Map.of("net.ipv4.ip_unprivileged_port_start", "0", "net.ipv4.ping_group_range", "0 2147483647"),
                8 << 20,
                true);
        String script = """
                ulimit -Sn; ulimit -Hn; ulimit -t
                httpd -p 80 && echo listens
                cat /proc/sys/net/ipv4/ping_group_range
                grep /dev/shm /proc/self/mounts""";
        try (var runtime = lab.runtime()) {
            Container holder = runtime.start(lab.spec("holder", "sleep 1000").build());
            for (boolean isMapped : List.of(true, false)) {
                var spec = lab.spec("mapped-" + isMapped, script)
                        .user("web")
                        .options(options)
                        .security(new Security(false, isMapped, true, Security.CAPABILITIES));
                if (isMapped) {
                    spec.networkNamespace(Path.of("/proc", Long.toString(holder.pid()), "ns/net"));
                }
                assertThat(Lab.said(runtime, spec.build()))
                        .startsWith("100\n200\nunlimited\nlistens\n0\t%d\n"
                                .formatted(isMapped ? (1 << 30) - 1 : Integer.MAX_VALUE))
                        .contains("size=8192k");
            }
        }
    }

    @Test
    void a_command_runs_in_the_network_that_a_user_namespace_joins() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container holder = runtime.start(lab.spec("holder", "sleep 1000").build());
            Path network = Path.of("/proc", Long.toString(holder.pid()), "ns/net");
            Container mapped = runtime.start(lab.spec("mapped", "sleep 1000")
                    .networkNamespace(network)
                    .security(new Security(false, true, true, Security.CAPABILITIES))
                    .build());
            Path expected = Files.readSymbolicLink(network);
            assertThat(Files.readSymbolicLink(Path.of("/proc", Long.toString(mapped.pid()), "ns/net")))
                    .isEqualTo(expected);
            try (var exec = mapped.exec(ExecSpec.of("busybox", "readlink", "/proc/self/ns/net"))) {
                assertThat(exec.err()).hasContent("");
                assertThat(exec.out()).hasContent(expected.toString());
            }
        }
    }

    @Test
    void file_capabilities_work_behind_a_script_and_a_missing_one_names_its_option() throws Exception {
        var lab = new Lab(folder);
        assumeTrue(Files.exists(Path.of("/usr/sbin/setcap")), "Needs setcap");
        for (String capability : List.of("net_bind_service", "net_raw")) {
            Path program = Files.createDirectory(lab.layer.resolve(capability)).resolve("grep");
            Files.copy(Lab.BUSYBOX, program);
            Runc.run(List.of("/usr/sbin/setcap", "cap_%s+ep".formatted(capability), program.toString()), TIMEOUT);
        }
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(
                    lab.spec("caps", "/net_bind_service/grep CapEff /proc/self/status; /net_raw/grep x /etc/group")
                            .user("web")
                            .options(new Options(false, List.of(), Map.of(), Map.of(), 1 << 20, true))
                            .build());
            container.await();
            assertThat(Lab.text(container)).contains("CapEff:\t0000000000000400");
            assertThat(container.fault()).contains("security.capabilities, such as CAP_NET_RAW");
        }
    }

    @Test
    void an_init_reaps_orphans_and_forwards_the_signal_that_follows_the_stop_hook() throws Exception {
        var lab = new Lab(folder);
        assumeTrue(InitProgram.installed().isPresent(), "Needs catatonit");
        String script = """
                trap 'cat /tmp/hook; exit 0' TERM
                orphan=$(sh -c 'sleep 0 >/dev/null & echo $!')
                while [ -e /proc/$orphan ]; do sleep 0.05; done
                [ $$ = 1 ] || echo reaped
                while :; do sleep 0.05; done""";
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(lab.spec("init", script)
                    .options(new Options(
                            true, List.of("sh", "-c", "echo hook >/tmp/hook"), Map.of(), Map.of(), 1 << 20, true))
                    .stop("TERM", TIMEOUT)
                    .build());
            Lab.await("the orphan is gone", () -> Lab.text(container).contains("reaped"));
            container.stop();
            assertThat(Lab.text(container)).isEqualTo("reaped\nhook\n");
            assertThat(container.exitCode()).isZero();
        }
    }
}
