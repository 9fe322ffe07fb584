package network.mycelium.containers.provider.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.identity.SealedStatements.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.containers.ContainerSecrets;
import network.mycelium.containers.ContainerSecrets.Kind;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectedValuesTest {
    private static final Readers READERS = new Readers(Access.STANDARD, List.of(), Map.of());

    @TempDir
    Path temp;

    private final Sealed sealed = new Sealed();
    private final SecretService secrets = new SecretService(sealed);

    private void put(String name, String value) throws Exception {
        secrets.put(Kind.SECRET, name, value.getBytes(UTF_8), READERS);
    }

    private ProjectedValues projected() {
        var setup = Document.parse("""
                {"name": "web", "image": "nginx", "sidecars": [{"name": "tools", "image": "busybox"}],
                 "setup": {"projections": [{"secret": "files", "target": "/etc/web"},
                                           {"secret": "variables", "container": "tools"}]}}""").deployment().setup();
        return new ProjectedValues(setup, new LargeValues(sealed), temp);
    }

    @Test
    void each_container_gets_only_its_own_and_a_directory_follows_its_value() throws Exception {
        put("variables", "{\"A\": \"1\\n\"}");
        put("files", "{\"old\": \"x\", \"bin/run\": {\"base64\": \"AAE=\", \"mode\": 493}}");
        ProjectedValues values = projected();
        values.take();

        assertThat(values.of("tools")).isEqualTo(new Handed.Projected(Map.of("A", "1\n"), List.of()));
        assertThat(values.of("").variables()).isEmpty();
        Path directory = values.of("").mounts().getFirst().source();
        assertThat(directory.resolve("bin/run")).hasBinaryContent(new byte[] {0, 1});
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("bin/run"))))
                .isEqualTo("rwxr-xr-x");

        put("files", "{\"new\": \"y\"}");
        values.take();

        assertThat(directory.resolve("new")).hasContent("y");
        assertThat(directory.toFile().list()).doesNotContain("old", "bin");
    }

    @Test
    void a_malformed_value_is_refused_without_its_content() throws Exception {
        put("variables", "{}");
        for (String value : List.of("hunter2", "{\"a\": {\"base64\": \"hunter2!\"}}", "{\"../a\": \"hunter2\"}")) {
            put("files", value);
            assertThatThrownBy(projected()::take).message().doesNotContain("hunter2");
        }
        assertThat(temp.resolve("a")).doesNotExist();
    }

    @Test
    void a_large_value_is_stored_in_parts_and_leaves_none() throws Exception {
        byte[] value = new byte[(1 << 20) + 1];
        new Random(1).nextBytes(value);
        secrets.put(Kind.SECRET, "big", value, READERS);

        assertThat(secrets.matches(Kind.SECRET, "big", value)).isTrue();
        assertThat(secrets.names(Kind.SECRET)).containsExactly("big");
        assertThat(sealed.of(SECRET)).hasSize(34);

        byte[] lookalike = sealed.read(SECRET, "big");
        secrets.put(Kind.SECRET, "big", lookalike, READERS);
        assertThat(new String(new LargeValues(sealed).read(SECRET, "big"), ISO_8859_1))
                .isEqualTo(new String(lookalike, ISO_8859_1));
        assertThat(sealed.of(SECRET)).hasSize(2);

        secrets.remove(Kind.SECRET, "big");
        assertThat(sealed.of(SECRET)).isEmpty();
        assertThatThrownBy(() -> secrets.put(Kind.SECRET, "big", new byte[ContainerSecrets.MAX_BYTES + 1], READERS))
                .hasMessageContaining("at most");
    }
}
