package network.mycelium.containers.runtime.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `SystemdIT` tries the profile itself.
class SecurityModulesTest {
    private static final String PROFILES = "sys/kernel/security/apparmor/profiles";

    @TempDir
    Path root;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    private SecurityModules withAppArmor() throws IOException {
        write("sys/module/apparmor/parameters/enabled", "Y\n");
        write(PROFILES, "");
        return new SecurityModules(root);
    }

    private void parser(String script) throws IOException {
        assertThat(write("sbin/apparmor_parser", "#!/bin/sh\ncd %s\n%s\n".formatted(root, script))
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    @Test
    void a_host_without_a_module_has_no_profile_and_no_warning() {
        var modules = new SecurityModules(root);

        assertThat(modules.loadProfile(root)).isEmpty();
        assertThat(modules.warning()).isEmpty();
    }

    @Test
    void selinux_without_a_container_policy_is_reported() throws IOException {
        write("sys/fs/selinux/enforce", "1");

        assertThat(new SecurityModules(root).warning().orElseThrow()).contains("containers get no SELinux label");
    }

    @Test
    void a_host_that_cannot_load_the_profile_runs_containers_and_says_why() throws IOException {
        SecurityModules modules = withAppArmor();
        assertThat(modules.loadProfile(root)).isEmpty();
        assertThat(modules.warning().orElseThrow()).contains("without apparmor_parser");

        parser("echo Permission denied; exit 1");
        assertThat(modules.loadProfile(root)).isEmpty();
        assertThat(modules.warning().orElseThrow()).contains("Permission denied");

        parser("true");
        assertThat(modules.loadProfile(root)).contains("mycelium-default");
        assertThat(modules.warning()).isEmpty();
    }

    @Test
    void the_profile_is_loaded_once_and_again_when_it_is_gone() throws IOException {
        SecurityModules modules = withAppArmor();
        write(PROFILES, "mycelium-default (enforce)\n");
        parser("echo load >>loads");

        assertThat(modules.loadProfile(root)).isPresent();
        assertThat(modules.loadProfile(root)).isPresent();
        assertThat(root.resolve("loads")).content().hasLineCount(1);

        write(PROFILES, "");
        parser("echo load >>loads; exit 1");
        assertThat(modules.loadProfile(root))
                .as("a later failure leaves no container unconfined")
                .isPresent();
        assertThat(root.resolve("loads")).content().hasLineCount(2);
    }
}
