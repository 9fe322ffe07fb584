package network.mycelium.node.provider.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;

class InstalledSettingsTest {
    @Test
    void a_bundle_that_cannot_be_read_costs_no_other_its_settings() throws Exception {
        assertThat(InstalledSettings.of(
                        SettingsFixture.bundle("<MetaData><OCD"), SettingsFixture.bundle(SettingsFixture.METATYPE)))
                .containsOnlyKeys("test.known");
    }

    @Test
    void a_bundle_that_is_uninstalled_meanwhile_is_left_out() {
        var gone = (Bundle) Proxy.newProxyInstance(
                Bundle.class.getClassLoader(), new Class<?>[] {Bundle.class}, (bundle, method, arguments) -> {
                    if (method.getName().equals("toString")) {
                        return "gone";
                    }
                    throw new IllegalStateException("The bundle is uninstalled.");
                });
        assertThat(InstalledSettings.of(gone)).isEmpty();
    }
}
