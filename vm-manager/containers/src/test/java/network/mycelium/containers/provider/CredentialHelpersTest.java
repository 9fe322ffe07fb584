package network.mycelium.containers.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import network.mycelium.containers.images.registry.Login;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialHelpersTest {
    @TempDir
    Path temp;

    private CredentialHelpers helpers(String script, String... entries) throws IOException {
        Path program = Files.writeString(temp.resolve("helper-cloud"), "#!/bin/sh\nhost=$(cat)\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new CredentialHelpers(List.of(entries), temp + "/helper-");
    }

    @Test
    void a_helper_is_asked_for_its_own_registries_alone() throws IOException {
        var helpers = helpers("""
                printf '{"ServerURL": "%s", "Username": "%s", "Secret": "for %s"}' $host $1 $host""", "nonsense", "ecr.example=cloud", "docker.io=cloud");

        assertThat(helpers.of("ecr.example")).contains(new Login("get", "for ecr.example"));
        assertThat(helpers.of("docker.io")).contains(new Login("get", "for https://index.docker.io/v1/"));
        assertThat(helpers.of("other.example")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo credentials not found; exit 1",
                "echo words",
                "echo '{\"Username\": \"a\"}'",
                "echo '{\"Username\": \"<token>\", \"Secret\": \"b\"}'"
            })
    void a_helper_without_a_usable_login_gives_none(String script) throws IOException {
        assertThat(helpers(script, "ecr.example=cloud").of("ecr.example")).isEmpty();
    }
}
