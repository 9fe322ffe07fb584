package network.mycelium.node.provider.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;

class InstalledSettingsTest {
    @Test
    void a_bundle_that_cannot_be_read_costs_no_other_its_settings() throws Exception {
        assertThat(InstalledSettings.of(
                        SettingsFixture.bundle("<MetaData><OCD"), SettingsFixture.bundle(SettingsFixture.METATYPE)))
                .containsOnlyKeys("test.known");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_bundle_that_is_uninstalled_meanwhile_is_left_out(boolean contentIsClosed) {
        var gone = (Bundle) Proxy.newProxyInstance(
                Bundle.class.getClassLoader(), new Class<?>[] {Bundle.class}, (bundle, method, arguments) -> {
                    if (method.getName().equals("toString")) {
                        return "gone";
                    }
                    throw contentIsClosed
                            ? new NullPointerException("content")
                            : new IllegalStateException("uninstalled");
                });
        assertThat(InstalledSettings.of(gone)).isEmpty();
    }
}
