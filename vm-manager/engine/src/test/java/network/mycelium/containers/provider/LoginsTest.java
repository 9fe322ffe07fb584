package network.mycelium.containers.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.images.registry.Login;
import network.mycelium.identity.SealedStatements;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Passwords of registries can be stored on one node.
class LoginsTest {
    private static final SealedStatements NO_SECRETS = Fakes.of(SealedStatements.class, Map.of("of", _ -> List.of()));

    private final List<String> problems = new ArrayList<>();

    @Test
    void a_login_holds_at_once_until_it_is_forgotten(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("logins");
        var logins = new Logins(file, NO_SECRETS);
        assertThat(logins.of("registry.example", problems::add)).isEmpty();
        var login = new Login("ada", "two words: é");
        logins.set("registry.example", Optional.of(login));
        logins.set("other.example:5000", Optional.of(new Login("bob", "x")));
        assertThat(logins.of("registry.example", problems::add)).contains(login);
        assertThat(Files.readString(file)).doesNotContain("two words");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        logins.set("registry.example", Optional.empty());
        assertThat(logins.of("registry.example", problems::add)).isEmpty();
        assertThat(logins.of("other.example:5000", problems::add)).isPresent();
    }

    @Test
    void a_damaged_file_is_no_login(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("logins"), "registry.example ada not*base64\nnonsense\n");
        assertThat(new Logins(file, NO_SECRETS).of("registry.example", problems::add))
                .isEmpty();
        assertThat(problems).singleElement().asString().contains(file.toString());
    }
}
