package network.mycelium.containers.core.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A service keeps its address whoever looks, and no two have the same.
class ServiceAddressesTest {
    @Test
    void all_addresses_of_a_range_are_given_once() {
        ServiceAddresses range = ServiceAddresses.of("10.96.7.0/24");
        Set<String> taken = new HashSet<>();
        for (int i = 0; i < 15; i++) {
            assertThat(taken.add(range.choose("same.default", taken))).isTrue();
        }
        assertThat(taken).contains("10.96.7.16", "10.96.7.240").doesNotContain("10.96.7.0");
        assertThatThrownBy(() -> range.choose("more.default", taken)).hasMessageContaining("All 15 service addresses");
    }

    @Test
    void a_service_has_the_same_address_on_every_node() {
        ServiceAddresses range = ServiceAddresses.of("10.96.0.0/16");
        String address = range.choose("nginx.default", Set.of());
        assertThat(range.choose("nginx.default", Set.of("10.96.0.16"))).isEqualTo(address);
        assertThat(address).startsWith("10.96.");
    }

    @Test
    void replicas_have_the_addresses_after_their_service() {
        assertThat(ServiceAddresses.ofReplica("10.96.255.240", 15)).contains("10.96.255.255");
        assertThat(ServiceAddresses.ofReplica("10.96.255.240", 16)).isEmpty();
        assertThat(ServiceAddresses.ofReplica("10.96.0.16", 0)).isEmpty();
        assertThat(ServiceAddresses.ofReplica("", 1)).isEmpty();
    }

    @Test
    void what_is_no_range_is_refused() {
        assertThatThrownBy(() -> ServiceAddresses.of("10.96.0.0")).hasMessageContaining("10.96.0.0/16");
        assertThatThrownBy(() -> ServiceAddresses.of("10.96.0.900/16")).hasMessageContaining("10.96.0.900");
    }
}
