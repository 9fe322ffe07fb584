package network.mycelium.repository.maven.feature.activator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Properties;
import org.apache.felix.utils.properties.TypedProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigCopyTest {
    @TempDir
    Path config;

    @Test
    void java_reads_back_what_was_written() throws IOException {
        Map<String, String> values =
                Map.of("a b=c:#", "  Grüße 😀\n\\ ", "url", "jdbc:h2:mem;x=1", "!empty", "", "path", "C:\\new");
        Path file = config.resolve("a.cfg");
        ConfigCopy.write(file, values);
        var read = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            read.load(in);
        }
        assertThat(read).isEqualTo(values);
    }

    @Test
    void karafs_parser_reads_a_literal_placeholder_back() throws IOException {
        Path file = config.resolve("a.cfg");
        ConfigCopy.write(file, Map.of("route", "log:${body}/${id}"));
        var read = new TypedProperties();
        read.load(file.toFile());
        assertThat(read.get("route")).isEqualTo("log:${body}/${id}");
    }

    @Test
    void a_copy_is_replaced_and_deleted_until_it_is_edited() throws IOException {
        Path file = config.resolve(ConfigCopy.fileName("mailer~us"));
        ConfigCopy.write(file, Map.of("port", "25"));
        ConfigCopy.release(file);
        assertThat(config).isEmptyDirectory();

        ConfigCopy.write(file, Map.of("port", "25"));
        ConfigCopy.write(file, Map.of("port", "26"));
        Files.writeString(file, "host = a\n", StandardOpenOption.APPEND);
        ConfigCopy.write(file, Map.of("port", "27"));
        ConfigCopy.release(file);
        assertThat(config.resolve("mailer-us.cfg")).hasContent("port = 26\nhost = a\n");
    }
}
