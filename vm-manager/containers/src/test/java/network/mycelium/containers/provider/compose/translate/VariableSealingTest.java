package network.mycelium.containers.provider.compose.translate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.containers.core.SecretVariables;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.compose.TestProject;
import network.mycelium.node.command.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariableSealingTest {
    private final TestProject values = new TestProject();
    private final VariableSealing sealing = new VariableSealing(values);

    private static Map<String, Object> web(String fields) {
        return Document.fieldsOf("{\"name\": \"web\", \"image\": \"a\", %s}".formatted(fields.replace('\'', '"')));
    }

    private static Map<String, Object> web(Map<String, String> environment) {
        return Map.of("name", "web", "image", "a", "environment", environment);
    }

    /// As a node reads them from the container's projections.
    private Map<Object, Object> projected(Map<String, Object> fields, String container) {
        Map<Object, Object> all = new TreeMap<>();
        Document.of(fields).deployment().setup().projections().stream()
                .filter(each -> each.container().equals(container))
                .forEach(each -> all.putAll((Map<?, ?>) JsonText.parse(values.stored.get(each.secret()))));
        return all;
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRES_PASSWORD, hunter2, true, false",
        "PGPASSWORD, hunter2, true, false",
        "spring.datasource.password, hunter2, true, false",
        "AWS_SECRET_ACCESS_KEY, hunter2, true, false",
        "POSTGRES_PASSWORD_FILE, /run/secrets/db, false, true",
        "PROXY_PASS, http://db, false, false",
        "DATABASE_URL, postgres://u:pw@db, false, false",
        "DATABASE_URL, postgres://db, false, true",
        "DATABASE_DSN, app:hunter2@tcp(db:3306)/app, false, true",
        "SALT, hunter2, false, true",
        "APP_KEY, hunter2, false, false"
    })
    void every_variable_is_sealed_and_the_guess_only_decides_what_is_refused_or_shown(
            String name, String value, boolean refused, boolean shown) {
        Map<String, Object> sealed = sealing.sealed(web(Map.of(name, value)));

        assertThat(Document.of(sealed).text()).doesNotContain(name, value);
        assertThat(projected(sealed, "")).isEqualTo(Map.of(name, value));
        assertThat(SecretVariables.isSecret(name)).isEqualTo(refused);
        assertThat(sealing.shown(sealed).containsKey("environment")).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ends in a line feed\n", "$(HOME) $$ \"é\" \\"})
    void a_value_arrives_unchanged(String value) {
        assertThat(projected(sealing.sealed(web(Map.of("A", value))), "")).isEqualTo(Map.of("A", value));
    }

    @Test
    void each_container_gets_only_its_own_variables() {
        Map<String, Object> sealed = sealing.sealed(web("""
                'environment': {'A': 'main'},
                'initContainers': [{'name': 'first', 'image': 'a', 'environment': {'PASSWORD': 'hunter2'}}],
                'sidecars': [{'name': 'side', 'image': 'a', 'environment': {'A': 'hunter3'}}]"""));

        assertThat(Document.of(sealed).text()).doesNotContain("hunter");
        assertThat(Stream.of("", "first", "side").map(container -> projected(sealed, container)))
                .containsExactly(Map.of("A", "main"), Map.of("PASSWORD", "hunter2"), Map.of("A", "hunter3"));
        assertThat(projected(sealing.sealed(sealed), "side")).isEqualTo(Map.of("A", "hunter3"));
    }

    @Test
    void sealing_a_sealed_document_changes_nothing() {
        Map<String, Object> sealed = sealing.sealed(web("""
                'environment': {'A': '1'}, 'sidecars': [{'name': 'side', 'image': 'a', 'environment': {'A': '2'}}]"""));

        assertThat(sealing.sealed(sealed)).isEqualTo(sealed);
    }

    @Test
    void variables_beyond_the_size_of_one_secret_take_several() {
        Map<String, String> large = Map.of("A", "a".repeat(20_000), "B", "b".repeat(20_000), "C", "c");

        assertThat(projected(sealing.sealed(web(large)), "")).isEqualTo(large);
        assertThat(values.stored).hasSize(2);
        assertThatThrownBy(() -> sealing.sealed(web(Map.of("A", "a".repeat(40_000)))))
                .hasMessageContaining("exceeds 32 KiB");
    }

    @Test
    void a_public_variable_is_neither_sealed_nor_refused() {
        Map<String, Object> sealed = sealing.sealed(web("'environment': {'TOKEN': 'x'}, 'publicVariables': ['TOKEN']"));

        assertThat(Document.of(sealed).deployment().program().environment()).containsEntry("TOKEN", "x");
        assertThat(values.stored).isEmpty();
    }

    @Test
    void a_named_secret_outranks_a_variable() {
        Map<String, Object> sealed =
                sealing.sealed(web("'environment': {'A': '1', 'B': '2'}, 'secrets': [{'name': 'a', 'variable': 'A'}]"));

        assertThat(projected(sealed, "")).isEqualTo(Map.of("B", "2"));
    }

    @Test
    void with_expansion_the_inputs_of_templates_stay_and_a_password_is_not_expanded() {
        Map<String, Object> sealed = sealing.sealed(
                web("'environment': {'A': '1', 'PASSWORD': '$(A)'}, 'setup': {'expandVariables': true}"));

        assertThat(sealed).containsEntry("environment", Map.of("A", "1"));
        assertThat(projected(sealed, "")).isEqualTo(Map.of("PASSWORD", "$$(A)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'A=B': 'x'}", "{'': 'x'}", "{'A': true}", "{'A': 'a\\u0000'}", "['A']"})
    void an_invalid_variable_is_still_refused(String environment) {
        assertThatThrownBy(() -> Document.of(sealing.sealed(web("'environment': " + environment))))
                .hasMessageContaining("environment");
    }

    @Test
    void a_patch_adds_to_the_sealed_variables() {
        Map<String, Object> current = sealing.sealed(web(Map.of("A", "1", "B", "2")));

        Map<String, Object> patch = sealing.sealedPatch(web(Map.of("B", "3", "C", "4")), current);

        assertThat(patch).containsOnlyKeys("name", "image", "setup");
        assertThat(projected(patch, "")).isEqualTo(Map.of("A", "1", "B", "3", "C", "4"));
    }

    @Test
    void a_patch_without_variables_leaves_those_of_an_earlier_release() {
        Map<String, Object> patch = web("'replicas': 2");

        assertThat(sealing.sealedPatch(patch, web(Map.of("A", "1")))).isEqualTo(patch);
    }

    @Test
    void a_patch_seals_the_variables_of_an_earlier_release_and_keeps_its_other_secrets() {
        values.stored.put("auto", "old");
        Map<String, Object> current = web("""
                'environment': {'URL': 'db'},
                'secrets': ['key', {'name': 'auto', 'variable': 'TOKEN'}, {'name': 'auto', 'variable': 'PASSWORD'}]""");
        Map<String, String> token = Map.of("name", "auto", "variable", "TOKEN");

        Map<String, Object> patch = sealing.sealedPatch(web(Map.of("PASSWORD", "new")), current);

        assertThat(patch.get("secrets")).isEqualTo(List.of("key", token));
        assertThat(patch.remove("environment")).isEqualTo(Collections.singletonMap("URL", null));
        assertThat(projected(patch, "")).isEqualTo(Map.of("PASSWORD", "new", "URL", "db"));
        assertThat((List<?>) sealing.sealedPatch(web("'secrets': ['other']"), current)
                        .get("secrets"))
                .hasSize(3)
                .first()
                .isEqualTo("other");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            healthcheck: {test: [CMD, mysqladmin, -phunter2, ping]}      | healthcheck | true
            command: [redis-server, --requirepass, hunter2]              | command     | true
            command: [app, --password=literal]                           | command     | true
            command: [app, "postgres://u:pw@db"]                         | command     | true
            healthcheck: {test: "mysqladmin -p$$DB_PASSWORD ping"}       | healthcheck | false
            command: [sh, -c, "app --password=$${DB_PASSWORD} --port 1"] | command     | false
            command: [sh, -c, "app --password $$DB_PASSWORD"]            | command     | false
            command: [app, --port=80]                                    | command     | false
            """)
    void a_password_in_a_readable_field_is_warned_of(String key, String field, boolean warns) {
        TestProject project = TestProject.web("environment: {DB_PASSWORD: hunter2}\n" + key);
        project.translate();

        assertThat(project.warnings.stream().filter(warning -> warning.contains("seems to contain a password")))
                .hasSize(warns ? 1 : 0)
                .allSatisfy(warning ->
                        assertThat(warning).contains("services.web." + field).doesNotContain("hunter"));
    }
}
