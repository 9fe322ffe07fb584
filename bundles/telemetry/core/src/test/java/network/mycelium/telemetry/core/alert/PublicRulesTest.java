package network.mycelium.telemetry.core.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.node.command.Json;
import network.mycelium.testing.PublicFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// The rules of awesome-prometheus-alerts, in the form in which that project publishes them.
class PublicRulesTest {
    private static final Path PROMTOOL = Path.of("/usr/bin/promtool");

    @TempDir
    Path temp;

    private final List<Map<String, Object>> refused = new ArrayList<>();
    private final List<RuleFile> loaded = new ArrayList<>();

    @BeforeEach
    void load() throws IOException {
        Object all = new Load(LoadSettings.builder().build())
                .loadFromString(Files.readString(PublicFiles.path("alert-rules/rules.yml")));
        items(all, "groups")
                .flatMap(group -> items(group, "services"))
                .flatMap(service -> items(service, "exporters"))
                .flatMap(exporter -> items(exporter, "rules"))
                .map(rule ->
                        Map.<String, Object>of("groups", List.of(Map.of("name", "g", "rules", List.of(rule(rule))))))
                .forEach(this::load);
    }

    private void load(Map<String, Object> document) {
        try {
            loaded.add(RuleFile.parse("public", document));
        } catch (RuleFileException _) {
            refused.add(document);
        }
    }

    @Test
    void the_rules_load_with_their_templates_and_outlast_their_encoding() {
        assertThat(loaded.size() + refused.size()).isEqualTo(1155);
        assertThat(refused).singleElement().asString().contains("kubernetes_build_info");
        assertThat(loaded)
                .allSatisfy(file -> assertThat(RuleFileCodec.decode("public", RuleFileCodec.encode(file))
                                .document())
                        .isEqualTo(file.document()));
        assertThat(loaded.stream().flatMap(file -> file.warnings().stream()).map(RuleFile.Warning::text))
                .isEmpty();
    }

    @Test
    void promtool_refuses_each_rule_that_is_refused_here() throws Exception {
        assumeTrue(Files.isExecutable(PROMTOOL), "promtool is not installed");
        assertThat(promtool(loaded.getFirst().document())).isZero();
        for (Map<String, Object> document : refused) {
            assertThat(promtool(document)).as(document.toString()).isNotZero();
        }
    }

    private int promtool(Map<String, Object> document) throws IOException, InterruptedException {
        Path file = Files.writeString(temp.resolve("rules.yml"), Json.write(document));
        return new ProcessBuilder(PROMTOOL.toString(), "check", "rules", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("output").toFile())
                .start()
                .waitFor();
    }

    private static Stream<Map<?, ?>> items(Object parent, String field) {
        return ((Map<?, ?>) parent).get(field) instanceof List<?> list
                ? list.stream().map(item -> (Map<?, ?>) item)
                : Stream.empty();
    }

    private static Map<String, Object> rule(Map<?, ?> source) {
        String description = source.get("description") + "\n  VALUE = {{ $value }}\n  LABELS = {{ $labels }}";
        return Map.of(
                "alert", source.get("name").toString().replace(" ", ""),
                "expr", source.get("query"),
                "for", source.containsKey("for") ? source.get("for") : "0m",
                "labels", Map.of("severity", source.get("severity")),
                "annotations", Map.of("description", description));
    }
}
