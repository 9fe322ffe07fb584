package network.mycelium.node.provider.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.Setting;
import org.junit.jupiter.api.Test;

class CheckedSettingsTest {
    @Test
    void a_stored_value_of_another_format_is_reported_and_not_replaced_by_the_default() {
        var listen =
                new Setting("listen", "String", false, "/ip4/0.0.0.0/tcp/0", "(format: multiaddr)", "", "", List.of());

        CheckedSettings checked = CheckedSettings.of(
                SettingsFile.parse("listen = localhost:4001\n".getBytes(UTF_8)),
                Optional.of(new Metatype(false, Map.of("listen", listen))));

        assertThat(checked.values()).containsEntry("listen", "localhost:4001");
        assertThat(checked.malformed())
                .singleElement()
                .satisfies(mistake -> assertThat(mistake.problem()).startsWith("listen takes a multiaddr"));
    }
}
