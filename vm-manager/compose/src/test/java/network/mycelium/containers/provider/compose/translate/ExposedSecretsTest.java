package network.mycelium.containers.provider.compose.translate;

import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.containers.provider.compose.TestProject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExposedSecretsTest {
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
