package network.mycelium.containers.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.containers.runtime.namespace.UserNamespace;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.spec.Restart;
import network.mycelium.containers.runtime.spec.Security;
import network.mycelium.containers.runtime.supervise.ContainerHost;
import network.mycelium.containers.runtime.supervise.Runc;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tries from inside what a container in a user namespace may and may not do.
class UserNamespaceTest {
    private static final Security CONFINED = new Security(false, true, true, Security.CAPABILITIES);

    @TempDir
    Path temp;

    private Lab lab;

    @BeforeEach
    void createImage() throws IOException {
        lab = new Lab(temp);
    }

    private Builder confined(String script) {
        return lab.spec("confined", "exec 2>&1; " + script).security(CONFINED);
    }

    private static Object owner(Path file) throws IOException {
        return Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    }

    @Test
    void its_root_is_unprivileged_on_the_host_and_changes_no_cgroup() throws Exception {
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(
                    confined("""
                            id -u
                            for file in $(busybox find /sys/fs/cgroup -name pids.max -o -name cgroup.procs); do
                                echo "reads $(head -1 $file)"
                                (echo 4000 >$file || busybox chmod 666 $file) 2>/dev/null && echo "changes $file"
                            done
                            grep ' /sys' /proc/self/mounts | grep -v ' ro,' | grep -v ' tmpfs '
                            busybox find /sys/fs/cgroup -name 'mycelium-*'
                            echo done; sleep 100""").limits(new Limits(32 << 20, 0, 77, List.of())).build());
            Lab.await("it has tried", () -> Lab.text(container).contains("done"));

            assertThat(Lab.text(container).lines().filter(line -> !line.startsWith("reads")))
                    .containsExactly("0", "done");
            assertThat(Lab.text(container)).contains("reads 77");
            assertThat(Files.readString(Path.of("/proc/" + container.pid() + "/status")))
                    .contains("Uid:\t" + UserNamespace.ROOT, "Gid:\t" + UserNamespace.ROOT);
        }
        assertThat(lab.remains()).isEmpty();
    }

    @Test
    void files_have_the_same_owners_in_the_container_and_on_disk() throws Exception {
        Path volume = Files.createDirectory(temp.resolve("volume"));
        Files.setAttribute(Files.writeString(volume.resolve("old"), "kept\n"), "unix:uid", 33);
        Path secret = Files.writeString(temp.resolve("secret"), "hidden\n");
        Files.setAttribute(secret, "unix:mode", 0400);
        try (var runtime = lab.runtime()) {
            String said = Lab.said(
                    runtime,
                    confined("""
                                    cat /data/old /secret
                                    touch /data/new /data/theirs /top && busybox chown 999 /data/theirs
                                    echo x >>/etc/passwd; echo again >/dev/stdout
                                    busybox stat -c %u /data/old /data/new /etc/passwd /bin/busybox /""")
                            .mounts(List.of(
                                    new Mount(volume, "/data", false, false),
                                    Mount.inMemory("/scratch"),
                                    new Mount(secret, "/secret", true, false)))
                            .build());

            assertThat(said.lines()).containsExactly("kept", "hidden", "again", "33", "0", "0", "0", "0");
        }
        assertThat(List.of(owner(volume.resolve("new")), owner(volume.resolve("theirs"))))
                .containsExactly(0, 999);
    }

    @Test
    void it_restarts_and_takes_commands_and_copies() throws Exception {
        Path volume = Files.createDirectory(temp.resolve("volume"));
        Path gift = Files.createDirectory(temp.resolve("gift"));
        Files.setAttribute(Files.writeString(gift.resolve("file"), "given\n"), "unix:mode", 0600);
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(confined("""
                            [ -e /ran ] || { touch /ran; exit 1; }
                            echo second; sleep 100""")
                    .restart(Restart.ON_FAILURE)
                    .mounts(List.of(new Mount(volume, "/data", false, false)))
                    .build());
            Lab.await("it runs again", () -> Lab.text(container).contains("second") && container.pid() > 0);
            container.copyIn(gift, "/tmp");
            container.copyIn(gift, "/data");

            try (Exec cat = container.exec(ExecSpec.of("cat", "/tmp/gift/file", "/data/gift/file"))) {
                assertThat(cat.out()).hasContent("given\ngiven");
            }
        }
        assertThat(owner(volume.resolve("gift/file"))).isEqualTo(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_read_only_mount_is_read_only_below_a_mount_point(boolean userNamespace) throws Exception {
        Path media = Files.createDirectory(temp.resolve("media"));
        Path usb = Files.createDirectory(media.resolve("usb"));
        Runc.run(List.of("mount", "-t", "tmpfs", "usb", usb.toString()), ContainerHost.QUICK);
        try (var runtime = lab.runtime()) {
            Path photo = Files.writeString(usb.resolve("photo"), "seen\n");
            String said = Lab.said(
                    runtime,
                    lab.spec("viewer", "exec 2>&1; cat /media/usb/photo; rm /media/usb/photo")
                            .security(userNamespace ? CONFINED : Security.USUAL)
                            .mounts(List.of(new Mount(media, "/media", true, false)))
                            .build());

            assertThat(said).contains("seen", "Read-only file system");
            assertThat(photo).exists();
        } finally {
            Runc.run(List.of("umount", usb.toString()), ContainerHost.QUICK);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0755, 0777})
    void a_file_system_without_mapped_ids_is_mounted_only_if_everybody_can_use_it(int mode) throws Exception {
        Path plain = Files.createDirectory(temp.resolve("plain"));
        Runc.run(List.of("mount", "-t", "ramfs", "plain", plain.toString()), ContainerHost.QUICK);
        try (var runtime = lab.runtime()) {
            Files.setAttribute(plain, "unix:mode", mode);
            ContainerSpec spec = confined("touch /data/file && echo written")
                    .mounts(List.of(new Mount(plain, "/data", false, false)))
                    .build();

            if (mode == 0777) {
                assertThat(Lab.said(runtime, spec)).isEqualTo("written\n");
            } else {
                assertThatThrownBy(() -> runtime.start(spec)).hasMessageContaining("/data is not open to all users");
            }
        } finally {
            Runc.run(List.of("umount", plain.toString()), ContainerHost.QUICK);
        }
        assertThat(lab.remains()).isEmpty();
    }
}
