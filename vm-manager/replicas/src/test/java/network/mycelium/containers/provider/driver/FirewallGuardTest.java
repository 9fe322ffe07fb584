package network.mycelium.containers.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirewallGuardTest {
    @ParameterizedTest
    @CsvSource({
        "namespace, shop, true",
        "directive, containers/web.shop, true",
        "directive, spores, false",
        "role, containers/web, false"
    })
    void only_tenants_and_deployments_wake_it(String kind, String key, boolean wakes) {
        assertThat(FirewallGuard.affectsRules(kind, key)).isEqualTo(wakes);
    }
}
