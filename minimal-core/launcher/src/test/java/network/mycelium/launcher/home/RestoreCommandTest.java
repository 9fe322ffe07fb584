package network.mycelium.launcher.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.backup.BackupWriter;
import network.mycelium.launcher.cli.LaunchException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreCommandTest {
    @TempDir
    Path temp;

    private Path file;
    private Path secret;

    @BeforeEach
    void backup() throws Exception {
        file = temp.resolve("backup");
        secret = Files.writeString(temp.resolve("secret"), "correct horse\nnot this\n");
        try (OutputStream out = Files.newOutputStream(file)) {
            var writer = new BackupWriter(out, Optional.of("correct horse".toCharArray()));
            writer.add("state/node.key", to -> to.write(1));
            writer.finish(Instant.now(), Map.of("network", "first"));
        }
    }

    private String restore(String... words) throws LaunchException {
        var out = new ByteArrayOutputStream();
        RestoreCommand.parse(temp.resolve("usual"), List.of(words))
                .run(new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void it_tells_what_came_back_and_of_when_it_is() throws Exception {
        Path home = temp.resolve("home");
        assertThat(restore(file.toString(), "--home", home.toString(), "--passphrase-file", secret.toString()))
                .contains(
                        "Restored 1 files (1 bytes) into " + home, "0 h 0 min ago", "network  first", "It has the key");
        assertThat(home.resolve("state/node.key")).exists();
        assertThat(temp.resolve("usual")).doesNotExist();
        assertThatThrownBy(() -> restore(file.toString(), "--home", home.toString(), "--passphrase-file", "" + secret))
                .hasMessageContaining("is not empty");
    }

    @Test
    void who_does_not_know_the_passphrase_gets_nothing() throws Exception {
        Files.writeString(secret, "wrong\n");
        assertThatThrownBy(() -> restore(file.toString(), "--passphrase-file", secret.toString()))
                .isInstanceOf(LaunchException.class)
                .hasMessageContaining("Wrong passphrase");
        assertThat(temp.resolve("usual")).doesNotExist();
    }

    private void lockWith(String passphrase) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            var writer = new BackupWriter(out, Optional.of(passphrase.toCharArray()));
            writer.add("state/node.key", to -> to.write(1));
            writer.finish(Instant.now(), Map.of());
        }
    }

    @Test
    @Tag("slow")
    void a_passphrase_in_utf_16_is_the_same_passphrase_and_another_encoding_is_refused() throws Exception {
        Files.write(secret, "пароль\n".getBytes(Charset.forName("windows-1251")));
        assertThatThrownBy(() -> restore(file.toString(), "--passphrase-file", secret.toString()))
                .hasMessageContaining(secret + ", line 1: invalid UTF-8 at column 1");

        Files.writeString(secret, "\uFEFFcorrect horse\r\n", StandardCharsets.UTF_16LE);
        assertThat(restore(file.toString(), "--passphrase-file", secret.toString()))
                .startsWith("Restored 1 files");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"windows-1251", "UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_backup_opens_whose_passphrase_an_earlier_release_misread(String encoding) throws Exception {
        String mark = encoding.startsWith("UTF") ? "\uFEFF" : "";
        byte[] saved = (mark + "пароль\r\n").getBytes(Charset.forName(encoding));
        Files.write(secret, saved);
        lockWith(new String(saved, StandardCharsets.UTF_8)
                .lines()
                .findFirst()
                .orElseThrow()
                .strip());

        assertThat(restore(file.toString(), "--passphrase-file", secret.toString()))
                .contains("Warning: an earlier release misread the encoding", "Restored 1 files");
    }

    @Test
    void what_it_cannot_understand_it_explains() {
        for (List<String> words :
                List.of(List.<String>of(), List.of("a", "b"), List.of("a", "--wrong"), List.of("a", "--home"))) {
            assertThatThrownBy(() -> restore(words.toArray(String[]::new)))
                    .hasMessageContaining("Usage: mycelium restore FILE");
        }
    }
}
