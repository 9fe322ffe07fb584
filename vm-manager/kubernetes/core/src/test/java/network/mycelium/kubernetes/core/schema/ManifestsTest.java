package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.schema.Samples.MANIFESTS;
import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.yaml;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.text.TextFile;
import org.junit.jupiter.api.Test;

class ManifestsTest {
    private static final String HEAD = "apiVersion: v1\nkind: ConfigMap\n";
    private static final String FILE = """
            # Two objects.
            ---
            apiVersion: v1
            kind: ConfigMap
            data:
              text: |
                grüß
                --- not a separator
            --- # The next one is empty.
            ---
            {apiVersion: v1, kind: Secret}
            ...
            """;

    private static List<String> summary(String text) {
        return MANIFESTS.read("app.yaml", text).stream()
                .map(document -> document.line() + " " + document.object().text("kind"))
                .toList();
    }

    @Test
    void documents_have_their_lines_and_empty_ones_are_skipped() {
        assertEquals(List.of("3 ConfigMap", "11 Secret"), summary(FILE));
        assertEquals(
                "grüß\n--- not a separator\n",
                MANIFESTS.read("-", FILE).getFirst().object().text("data", "text"));
        assertEquals(List.of(), summary("# nothing\n---\n"));
        assertEquals(List.of(), summary(""));
        assertEquals(List.of("3 ConfigMap"), summary("%YAML 1.1\n---\n" + HEAD));
    }

    @Test
    void a_file_reads_the_same_as_windows_saves_it() throws IOException {
        var expected = MANIFESTS.read("app.yaml", FILE);
        String windows = "\uFEFF" + FILE.replace("\n", "\r\n");

        assertEquals(expected, MANIFESTS.read("app.yaml", windows));
        for (var charset : List.of(UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(expected, MANIFESTS.read("app.yaml", TextFile.decode(windows.getBytes(charset), "app.yaml")));
        }
    }

    @Test
    void scalars_follow_yaml_1_1() {
        assertEquals(
                JsonText.parse(
                        "[420,420,31,5,1000,89,1,1000,0.5,-8,true,false,true,null,null,\"0644\",\"yes\",\"1\",7,\"hi\",\"1:30\",\"1.2.3\",\"2025-01-31\",\"100m\"]"),
                yaml("""
                        a: [0644, 0o644, 0x1F, 0b101, 1_000, 089, 1.0, 1e3, .5, -010, yes, Off, y, ~, NULL, "0644", 'yes',
                            !!str 1, !!int "7", !!binary aGk=, 1:30, 1.2.3, 2025-01-31, 100m]""").get("a"));
        assertRefused(400, "line 3: JSON has no number .inf", () -> summary(HEAD + "a: .inf"));
    }

    @Test
    void merge_keys_and_aliases_are_expanded() {
        assertEquals(
                yaml("{a: 1, b: 3}"),
                yaml("base: &base {a: 1, b: 2}\nused: {<<: *base, b: 3}").get("used"));
    }

    @Test
    void lists_and_series_of_json_objects_yield_each_object() {
        assertEquals(List.of("4 Secret", "5 Pod", "10 Service"), summary("""
                        apiVersion: v1
                        kind: List
                        items:
                        - {apiVersion: v1, kind: Secret}
                        - {apiVersion: v1, kind: Pod}
                        ---
                        apiVersion: v1
                        kind: ServiceList
                        items:
                        - metadata: {name: a}
                        """));
        assertEquals(
                List.of("1 Pod", "2 Secret"),
                summary(
                        "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"a\":\"}\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\"}\n"));
    }

    @Test
    void one_bad_document_among_good_ones_is_refused_with_its_line() {
        String good = HEAD + "---\n";
        assertRefused(
                400,
                "app.yaml: Invalid YAML at line 8, data.a: this key is given twice",
                () -> summary(good + HEAD + "data:\n  a: x\n  a: z\n---\n" + good));
        assertRefused(400, "at line 6", () -> summary(good + HEAD + "data: a: b\n---\n" + good));
        assertRefused(400, "at line 4: kind is not set", () -> summary(good + "apiVersion: v1\n---\n" + good));
        assertRefused(400, "at line 4: expected an object", () -> summary(good + "just text\n"));
        assertRefused(400, "line 3: NUL byte", () -> summary(HEAD + "\0"));
    }

    @Test
    void alias_bombs_and_deep_nesting_are_refused() {
        assertRefused(400, "Too many values at line", () -> summary(HEAD + bomb(12)));
        assertRefused(400, "nested deeper", () -> summary(HEAD + "a: " + "[".repeat(100_000)));
        assertRefused(400, "more than 16777216 characters", () -> summary(" ".repeat(17 << 20)));
    }

    @Test
    void aliases_count_for_all_documents_together() {
        String document = HEAD + "a: &a " + "x".repeat(10_000) + "\nb: [" + "*a, ".repeat(900) + "]\n---\n";

        assertEquals(1, summary(document).size());
        assertRefused(400, "too many values", () -> summary(document.repeat(100)));
    }

    private static String bomb(int levels) {
        return "l0: &l0 [x]\n"
                + IntStream.range(0, levels)
                        .mapToObj(i -> "l%d: &l%<d [%s]\n".formatted(i + 1, ("*l" + i + ", ").repeat(9)))
                        .collect(Collectors.joining());
    }
}
