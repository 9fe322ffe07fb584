package network.mycelium.identity.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.identity.OwnerPolicy;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnerPolicyTest {
    @TempDir
    Path home;

    private OwnerPolicy read(String text) throws IOException {
        Files.createDirectories(home.resolve("config"));
        Files.writeString(home.resolve(OwnerPolicy.FILE), text);
        return OwnerPolicy.read(home).orElseThrow();
    }

    @Test
    void only_a_missing_file_means_no_limits() throws IOException {
        assertThat(OwnerPolicy.read(home)).isEmpty();

        Files.createDirectories(home.resolve("config"));
        Files.createSymbolicLink(home.resolve(OwnerPolicy.FILE), home.resolve("unmounted"));

        assertThat(OwnerPolicy.read(home).orElseThrow().problem()).contains("a link to a file that does not exist");
    }

    @Test
    void a_lender_permits_what_jobs_require_and_takes_no_directive() throws IOException {
        OwnerPolicy policy = read(SetupCommands.LEND_ONLY);

        assertThat(policy.permits("wasm")).isTrue();
        assertThat(policy.permits("containers")).isFalse();
        assertThat(policy.components()).isEmpty();
        assertThat(policy.commands()).isEqualTo(Access.RESTRICTED);
    }

    @Test
    void comments_commas_and_line_ends_of_any_editor_are_accepted() throws IOException {
        OwnerPolicy policy =
                read("\uFEFF# mine\r\n components=spores, ipfs-public  telemetry # not more\r\ncommands = read-only");

        assertThat(policy.components()).containsExactly("ipfs-public", "spores", "telemetry");
        assertThat(policy.commands()).isEqualTo(Access.READ_ONLY);
        assertThat(policy.lends()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"commands = full", "component = spores", "spores", "components = *", "lend = false"})
    void an_invalid_file_permits_nothing(String line) throws IOException {
        OwnerPolicy policy = read("lend = true\n" + line);

        assertThat(policy.problem()).contains("expected");
        assertThat(policy.permits("jobs")).isFalse();
        assertThat(policy.commands()).isEqualTo(Access.RESTRICTED);
    }
}
