package network.mycelium.containers.provider.compose.translate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mycelium.containers.core.AccessRules;
import network.mycelium.containers.provider.compose.TestProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Who may connect to the service `web`, by the chapter "Networks" of the Compose specification.
class NetworksTest {
    private static AccessRules access(String web, String db, String networks) {
        return new TestProject("services: {web: {image: a, %s}, db: {image: a, %s}}\nnetworks: {%s}"
                        .formatted(web, db, networks))
                .document("web")
                .deployment()
                .access();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            networks: [a] | ``
            ``            | networks: [a]
            networks: [a] | networks: [b]
            """)
    void a_service_without_a_network_in_common_may_not_connect(String web, String db) {
        AccessRules access = access(web, db, "a: , b: ");

        assertThat(access.services()).containsExactly("web.shop");
        assertThat(access.namespaces()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            networks: [a, default] | ``
            networks: [a, b]       | networks: {b: {aliases: [sql]}}
            networks: []           | networks: [default]
            """)
    void one_network_in_common_admits_the_project_and_no_other(String web, String db) {
        assertThat(access(web, db, "a: , b: ").namespaces()).containsExactly("shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            networks: [a] | a: {external: true}
            networks: [a] | a: {name: proxy}
            ``            | default: {external: true, name: proxy}
            """)
    void a_named_or_external_network_admits_all_projects(String web, String networks) {
        AccessRules access = access(web, "", networks);

        assertThat(access.services()).isEmpty();
        assertThat(access.namespaces()).isEmpty();
    }

    @Test
    void an_internal_network_is_refused_because_it_would_reach_the_internet() {
        assertThatThrownBy(() -> access("networks: [a]", "", "a: {internal: true}"))
                .hasMessageContaining("networks.a.internal: not supported");
    }
}
