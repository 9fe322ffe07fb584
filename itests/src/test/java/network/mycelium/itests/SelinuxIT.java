package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The container runtime as a system service on Debian 13, with SELinux enforcing.
@Timeout(value = 60, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("docs")
class SelinuxIT {
    private static final String LABEL = ": label system_u:system_r:container_t:s0:c\\d+,c\\d+";
    private static final String FILES = """
            mkdir -p /var/lib/mycelium/state/containers /srv/host/sub /srv/prepared
            cd /var/lib/mycelium/state/containers
            echo key >../node.key
            mkdir -p layer/bin volumes/data/old subpath
            cp /usr/bin/busybox layer/bin
            for name in sh cat chown sleep tee; do ln -s busybox layer/bin/$name; done
            echo old >volumes/data/old/file
            ln -s /srv/host volumes/data/link
            mount --bind /srv/host/sub subpath
            chcon -Rt container_file_t -l s0 /srv/prepared
            """;

    @TempDir
    Path temp;

    @Test
    void containers_run_without_the_policy_module_and_are_confined_with_it() throws Exception {
        Assumptions.assumeTrue(Boolean.getBoolean("packages"), "packages are tried with -Ppackages alone");
        for (String tool : List.of("mmdebstrap", "qemu-system-x86_64", "ssh")) {
            Assumptions.assumeTrue(
                    CleanRoot.run("which", tool).exit() == 0, "packages are not tried: " + tool + " is missing");
        }
        try (var host = new DebianHost(temp, "selinux")) {
            host.boot("security=selinux");
            assertThat(host.output("getenforce")).isEqualTo("Enforcing");
            host.copy(classes(), "classes.tar");
            host.run("mkdir /opt/classes; tar -xmf classes.tar -C /opt/classes\n" + FILES)
                    .ok();

            assertThat(guest(host, "one"))
                    .contains("plain: works", "run cp /run/mycelium/mycelium.cil /root; semodule -i /root/mycelium.cil")
                    .doesNotContainPattern("plain" + LABEL);

            host.run("cp /run/mycelium/mycelium.cil /root; semodule -i /root/mycelium.cil")
                    .ok();
            assertConfined(guest(host, "all"));
            assertThat(host.output("stat -c %C /srv/host /srv/host/sub")).doesNotContain("container_file_t");
        }
    }

    private static void assertConfined(String output) {
        for (String name : List.of("plain", "first", "terminal", "second", "prepared", "tenant", "job")) {
            assertThat(output).containsPattern(name + LABEL);
        }
        for (String name : List.of("free", "host", "subpath")) {
            assertThat(output).contains(name + ": label").doesNotContainPattern(name + LABEL);
        }
        assertThat(output)
                .contains("health: ok", "plain: works", "tenant: works", "host: works", "prepared: works", "job: input")
                .contains("first: foreign", "first: denied host")
                .contains("second: shared", "second: denied foreign", "second: denied host")
                .contains("free: foreign", "free: host", "chcon -Rt container_file_t -l s0 /srv/host");
    }

    private static String guest(DebianHost host, String which) throws Exception {
        String java = "exec java -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -cp /opt/classes";
        return host.output("trap 'cat /opt/output' EXIT; systemd-run -qG --wait sh -c '%s %s %s >/opt/output 2>&1'"
                .formatted(java, SelinuxGuest.class.getName(), which));
    }

    /// Not from the class path, where a bundle's partial copy of a library may come first.
    private Path classes() throws Exception {
        Path tar = temp.resolve("classes.tar");
        Path tree = Files.createDirectory(temp.resolve("classes"));
        for (String built : List.of(
                "itests/target/test-classes",
                "vm-manager/runtime/target/classes",
                "vm-manager/api/target/classes",
                "bundles/core/node/api/target/classes",
                "bundles/lib/support/target/classes",
                "minimal-core/files/target/classes")) {
            CleanRoot.run("cp", "-r", ForeignPeers.checkout().resolve(built).resolve("network"), tree)
                    .ok();
        }
        CleanRoot.run("tar", "-cf", tar, "-C", tree, "network").ok();
        return tar;
    }
}
