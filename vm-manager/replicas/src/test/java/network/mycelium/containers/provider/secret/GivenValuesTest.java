package network.mycelium.containers.provider.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.containers.provider.secret.Handed.Change;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class GivenValuesTest {
    private static final Deployment DEPLOYMENT = Document.parse("""
            {"name": "web", "image": "nginx", "config": ["motd"],
             "secrets": ["password", {"name": "token", "variable": "TOKEN"}]}""").deployment();

    @TempDir
    Path temp;

    private final Sealed sealed = new Sealed();
    private final BlockingQueue<Change> changes = new LinkedBlockingQueue<>();
    private Path root;
    private GivenValues values;

    @BeforeEach
    void values() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        root = temp.resolve("given");
        values = new GivenValues(root, sealed);
        say(SealedStatements.CONFIG, "motd", "hello");
        say(SealedStatements.SECRET, "password", "1");
        say(SealedStatements.SECRET, "token", "a\n");
    }

    @AfterEach
    void end() throws Exception {
        if (values != null) {
            values.keepOnly(Set.of());
            values.deactivate();
        }
    }

    private void say(String kind, String name, String value) {
        sealed.publish(kind, name, value.getBytes(UTF_8), new Readers(Access.STANDARD, List.of(), Map.of()));
    }

    private Change next() throws InterruptedException {
        return changes.poll(60, TimeUnit.SECONDS);
    }

    private static Path source(Handed handed, String target) {
        return handed.mounts().stream()
                .filter(mount -> mount.target().equals(target))
                .map(Mount::source)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_container_has_what_its_deployment_names_and_sees_later_versions() throws Exception {
        Handed handed = values.hand(DEPLOYMENT, "web-1", changes::add);
        Path secrets = source(handed, "/run/secrets");
        assertThat(secrets.resolve("password")).hasContent("1");
        assertThat(source(handed, "/run/config").resolve("motd")).hasContent("hello");
        assertThat(handed.environment()).containsExactly(Map.entry("TOKEN", "a"));
        assertThat(handed.mounts()).hasSize(2).allMatch(Mount::readOnly);
        assertThat(Files.getFileStore(secrets).type()).isEqualTo("tmpfs");

        say(SealedStatements.SECRET, "password", "2");
        assertThat(next()).isEqualTo(Change.RELOADED);
        assertThat(secrets.resolve("password")).hasContent("2");
        say(SealedStatements.SECRET, "token", "b");
        assertThat(next()).isEqualTo(Change.TO_RESTART);
        assertThat(handed.environment()).containsExactly(Map.entry("TOKEN", "b"));

        handed.close();
        assertThat(secrets).doesNotExist();
        assertThat(changes).isEmpty();
    }

    @Test
    void nothing_starts_without_what_it_is_given_and_what_runs_keeps_it() throws Exception {
        sealed.withdraw(SealedStatements.SECRET, "token");
        assertThatThrownBy(() -> values.hand(DEPLOYMENT, "web-1", changes::add))
                .isInstanceOf(IdentityException.class)
                .hasMessageContaining("token");
        assertThat(root.resolve("web-1")).doesNotExist();

        say(SealedStatements.SECRET, "token", "a");
        Path password = source(values.hand(DEPLOYMENT, "web-1", changes::add), "/run/secrets")
                .resolve("password");
        // The process dies; the next one cannot read one of them at first.
        values.deactivate();
        values = new GivenValues(root, sealed);
        sealed.withdraw(SealedStatements.SECRET, "token");
        assertThatThrownBy(() -> values.hand(DEPLOYMENT, "web-1", changes::add)).isInstanceOf(IdentityException.class);
        assertThat(password).hasContent("1");
        values.keepOnly(Set.of("web-1"));
        assertThat(password).hasContent("1");
        values.keepOnly(Set.of("web-2"));
        assertThat(password).doesNotExist();
    }
}
