package network.mycelium.containers.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.containers.images.registry.Login;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialHelpersTest {
    @TempDir
    Path temp;

    private final List<String> problems = new ArrayList<>();

    private CredentialHelpers helpers(String script, String... entries) throws IOException {
        Path program = Files.writeString(temp.resolve("helper-cloud"), "#!/bin/sh\nhost=$(cat)\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new CredentialHelpers(List.of(entries), temp + "/helper-");
    }

    @Test
    void a_helper_is_asked_for_its_own_registries_alone() throws IOException {
        var helpers = helpers("""
                printf '{"ServerURL": "%s", "Username": "%s", "Secret": "for %s"}' $host $1 $host""", "nonsense", "ecr.example=cloud", "docker.io=cloud");

        assertThat(helpers.of("ecr.example", problems::add)).contains(new Login("get", "for ecr.example"));
        assertThat(helpers.of("docker.io", problems::add))
                .contains(new Login("get", "for https://index.docker.io/v1/"));
        assertThat(helpers.of("other.example", problems::add)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cloud  | echo credentials not found; exit 1                  | code 1 (credentials not found)
            cloud  | echo gpg: decryption failed >&2; exit 2             | code 2 (gpg: decryption failed)
            cloud  | echo '{"Secret": "hidden"}'; exit 1                 | code 1
            cloud  | echo hidden                                         | not JSON
            cloud  | echo '{"Secret": "hidden"}'                         | lacks Username
            cloud  | echo '{"Username": "<token>", "Secret": "hidden"}'  | identity token
            absent | true                                                | helper-absent
            a/b    | true                                                | expected REGISTRY=NAME
            """)
    void a_helper_without_a_usable_login_tells_why(String name, String script, String cause) throws IOException {
        assertThat(helpers(script, "ecr.example=" + name).of("ecr.example", problems::add))
                .isEmpty();
        assertThat(problems).singleElement().asString().contains(cause).doesNotContain("hidden");
    }
}
