package network.mycelium.node.provider.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class KarafFilesTest {
    private static final String MAILER = """
            ! a comment
            host : smtp.example.org
            greeting Grüße\\tan \\u0061lle
            to = a@example.org, \\
                 b@example.org
            spool = ${karaf.data}/${host}
            path = ${env:PATH}
            port = ${env:NO_SUCH_VARIABLE:-25}
            unknown = <${no.such.property}>
            """;

    @TempDir
    Path home;

    private SettingsFixture node;

    @BeforeEach
    void start() throws IOException {
        node = new SettingsFixture(home);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    static Stream<byte[]> savedFiles() {
        return Stream.of(
                MAILER.getBytes(UTF_8),
                MAILER.getBytes(ISO_8859_1),
                MAILER.getBytes(UTF_16),
                ("\uFEFF" + MAILER.replace("\n", "\r\n")).getBytes(UTF_16LE),
                ("\uFEFF" + MAILER.replace("\n", "\r\n")).getBytes(UTF_8),
                MAILER.replace("\n", "\r\n").getBytes(ISO_8859_1),
                MAILER.replace("\n", "\r").getBytes(UTF_8),
                ("\n\n" + MAILER.strip().indent(2).stripTrailing()).getBytes(UTF_8));
    }

    @ParameterizedTest
    @MethodSource("savedFiles")
    void a_file_is_read_as_karaf_does_however_it_was_saved(byte[] saved) throws IOException {
        assertThat(KarafFile.read(saved, Map.of("karaf.data", "/data")::get))
                .isEqualTo(Map.of(
                        "host", "smtp.example.org",
                        "greeting", "Grüße\tan alle",
                        "to", "a@example.org, b@example.org",
                        "spool", "/data/smtp.example.org",
                        "path", System.getenv("PATH"),
                        "port", "25",
                        "unknown", "<>"));
    }

    @ParameterizedTest
    @CsvSource({
        "a.b.cfg, a.b",
        "mailer-us.cfg, mailer~us",
        "mailer-us-east.cfg, mailer~us-east",
        "my-app~x.cfg, my-app~x"
    })
    void a_file_is_a_configuration_until_it_is_removed_even_if_empty(String file, String pid) throws IOException {
        node.write(file, "");
        node.look();
        assertThat(node.kept).containsOnlyKeys(pid);
        assertThat(node.problems()).isEmpty();
        Files.delete(node.file(file));
        node.look();
        assertThat(node.kept).isEmpty();
    }

    @Test
    void the_file_of_a_feature_is_applied_without_a_poll() throws IOException {
        node.write("mailer.cfg", "host = smtp.example.org\n");
        node.reader.run();
        assertThat(node.kept.get("mailer").get("host")).isEqualTo("smtp.example.org");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void only_the_edited_lines_of_a_features_copy_are_settings(String end) throws IOException {
        String copy = "# Checksums of the copied lines: b986cd9a b42b3273\nhost = a\nport = 25\n".replace("\n", end);
        node.write("mailer.cfg", copy + "# a note");
        node.look();
        assertThat(node.kept).isEmpty();

        node.write("mailer.cfg", copy.replace("= 25", "= 26") + "url = smtp://${host}:${port}");
        node.look();
        assertThat(node.settings.all()).isEqualTo(Map.of("mailer", Map.of("port", "26", "url", "smtp://a:26")));
    }

    @Test
    void typed_values_keep_their_type_and_are_delivered_once() throws IOException {
        node.write("pool.cfg", "size = I\"8\"\nhosts = [\"a\", \"b\"]\nports = i[\"1\"]\n");
        node.look();
        assertThat(node.kept.get("pool").get("size")).isEqualTo(8);
        assertThat(node.kept.get("pool").get("hosts")).isEqualTo(new String[] {"a", "b"});
        assertThat(node.settings.all().get("pool")).containsEntry("ports", List.of(1));
        node.write("other.cfg", "a = b");
        node.look();
        assertThat(node.updates).isEqualTo(2);
    }

    @Test
    void node_config_overrides_a_key_and_a_damaged_file_changes_nothing() throws IOException {
        node.write("test.known.cfg", "port = 1\nundeclared = x\n");
        node.settings.change("test.known", Map.of("port", Optional.of("2")));
        Map<String, Object> expected = Map.of("port", 2, "undeclared", "x");
        assertThat(node.settings.all()).containsEntry("test.known", expected);
        node.write("test.known.cfg", "undeclared = \\uZZZZ\n");
        node.look();
        assertThat(node.settings.all()).containsEntry("test.known", expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.cfg                       | a = ${b}\\nb = ${a} | it is invalid
            a.cfg                       | a = I"x"            | the typed value of a is invalid
            a.cfg                       | <properties>        | config/a.cfg
            a (copy).cfg                | a = b               | name it PID.cfg
            a.CFG                       | a = b               | named PID.conf or PID.cfg
            a.cfg.txt                   | a = b               | named PID.conf or PID.cfg
            org.example.shop.json       | {}                  | named PID.conf or PID.cfg
            network.mycelium.libp2p.cfg | a = b               | network.mycelium.libp2p.conf
            """)
    void a_file_that_is_meant_as_settings_and_not_read_is_a_problem(String file, String text, String problem)
            throws IOException {
        node.write(file, text.replace("\\n", "\n"));
        node.look();
        assertThat(node.problems()).singleElement().asString().contains(file, problem);
        assertThat(node.kept).isEmpty();
    }

    @Test
    void other_files_are_named_and_no_problem() throws IOException {
        node.write("jetty.xml", "");
        node.write("authorized_keys", "");
        assertThat(node.settings.ignored()).containsExactly("config/jetty.xml");
        assertThat(node.problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop                        | $[prop:colour]/$[secret:db]            | red/s3cret
            shop                        | $[env:NO_SUCH;default=$[prop:colour]]  | red
            shop                        | $[env:NO_SUCH]                         | $[env:NO_SUCH]
            shop                        | $[secret:../outside]                   | $[secret:../outside]
            network.mycelium.containers | $[secret:db]                           | $[secret:db]
            """)
    void placeholders_are_replaced_on_delivery(String pid, String value, String delivered) throws IOException {
        node.write("db", "s3cret\n");
        Files.writeString(home.resolve("outside"), "private");
        var configuration = new Hashtable<String, Object>(Map.of("service.pid", pid, "key", value));
        new Placeholders(home.resolve("config"), Map.of("colour", "red")::get).modifyConfiguration(null, configuration);
        assertThat(configuration).containsEntry("key", delivered);
    }
}
