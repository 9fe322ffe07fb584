package network.mycelium.containers.provider.compose.translate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.core.document.SecretVariables;
import network.mycelium.containers.provider.compose.TestProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariableSealingTest {
    private final TestProject values = new TestProject();

    @ParameterizedTest
    @CsvSource({
        "POSTGRES_PASSWORD, x, true, true",
        "PGPASSWORD, x, true, true",
        "spring.datasource.password, x, true, true",
        "AWS_SECRET_ACCESS_KEY, x, true, true",
        "POSTGRES_PASSWORD_FILE, /run/secrets/db, false, false",
        "PROXY_PASS, http://web, false, true",
        "ACCESS_TOKEN_TTL, 60, false, true",
        "DATABASE_URL, postgres://u:pw@db, false, true",
        "DATABASE_URL, postgres://db, false, false",
        "APP_KEY, x, false, true"
    })
    void only_clear_secrets_are_refused_and_deploy_seals_the_doubtful_too(
            String name, String value, boolean refused, boolean sealed) {
        Map<String, Object> fields = Map.of("name", "web", "image", "a", "environment", Map.of(name, value));

        assertThat(SecretVariables.isSecret(name)).isEqualTo(refused);
        assertThat(Document.of(VariableSealing.sealed(fields, values))
                        .deployment()
                        .secrets())
                .hasSize(sealed ? 1 : 0);
    }

    @Test
    void a_public_variable_is_neither_sealed_nor_refused() {
        Map<String, Object> fields = Map.of(
                "name", "web", "image", "a", "environment", Map.of("TOKEN", "x"), "publicVariables", List.of("TOKEN"));

        assertThat(Document.of(VariableSealing.sealed(fields, values))
                        .deployment()
                        .program()
                        .environment())
                .containsEntry("TOKEN", "x");
    }

    @Test
    void a_patch_replaces_one_sealed_variable_and_keeps_the_other_secrets() {
        Map<String, String> token = Map.of("name", "auto", "variable", "TOKEN");
        Map<String, Object> current = Map.of(
                "environment",
                Map.of("URL", "db"),
                "secrets",
                List.of("key", token, Map.of("name", "auto", "variable", "PASSWORD")));
        Map<String, Object> patch =
                Map.of("name", "web", "environment", new TreeMap<>(Map.of("PASSWORD", "new", "URL", "a://u:p@db")));

        Map<String, Object> sealed = VariableSealing.sealedPatch(patch, current, "auto"::equals, values);

        assertThat(sealed.get("secrets"))
                .isEqualTo(List.of(
                        "key",
                        token,
                        Map.of("name", "default.web.PASSWORD", "variable", "PASSWORD"),
                        Map.of("name", "default.web.URL", "variable", "URL")));
        assertThat(sealed.get("environment")).isEqualTo(Collections.singletonMap("URL", null));
        assertThat(VariableSealing.sealedPatch(
                        Map.of("secrets", List.of("other")),
                        Map.of("secrets", List.of("key", token)),
                        "auto"::equals,
                        values))
                .containsEntry("secrets", List.of("other", token));
    }
}
