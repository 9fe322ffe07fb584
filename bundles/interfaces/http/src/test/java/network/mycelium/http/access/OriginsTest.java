package network.mycelium.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which requests are for this node, and from nobody's page but its own.
class OriginsTest {
    private final Origins origins = new Origins(List.of("Node.example"));

    private boolean takes(String host, String origin, String site) {
        return origins.refuse(host, origin, site, "http").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "LOCALHOST:80", "127.0.0.1:8680", "[::1]:8680", "10.0.0.1", "node.example:1"})
    void its_names_and_addresses_are_taken(String host) {
        assertThat(takes(host, null, null)).isTrue();
        assertThat(takes(host, "http://" + host, "same-origin")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"evil.example", "localhost.evil.example", "127.0.0.1.evil.example:80", "", "[::1].evil"})
    void other_names_are_not_for_they_can_be_made_to_lead_here(String host) {
        assertThat(takes(host, null, null)).isFalse();
    }

    @Test
    void pages_of_other_sites_are_refused() {
        assertThat(takes("localhost:1", "http://evil.example", null)).isFalse();
        assertThat(takes("localhost:1", "http://localhost:2", null)).isFalse();
        assertThat(takes("localhost:1", "https://localhost:1", null)).isFalse();
        assertThat(takes("localhost:1", "null", null)).isFalse();
        assertThat(takes("localhost:1", null, "cross-site")).isFalse();
        assertThat(takes("localhost:1", null, "same-site")).isFalse();
        assertThat(takes("localhost:1", null, "none")).isTrue();
    }
}
