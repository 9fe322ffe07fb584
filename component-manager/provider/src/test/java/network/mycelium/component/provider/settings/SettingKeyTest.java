package network.mycelium.component.provider.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import network.mycelium.node.setting.Metatype;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingKeyTest {
    private static Map<String, Metatype> described(String... documents) throws Exception {
        Map<String, Metatype> all = new java.util.TreeMap<>();
        for (String document : documents) {
            all.putAll(Metatype.read(new ByteArrayInputStream(document.getBytes(StandardCharsets.UTF_8))));
        }
        return all;
    }

    private static final String OTHER = ConfiguredFramework.METATYPE.replace("test.pid", "other.pid");

    @Test
    void a_key_gets_the_only_pid_that_has_it() throws Exception {
        assertThat(SettingKey.qualified(described(ConfiguredFramework.METATYPE), Map.of("port", "7", "level", "low")))
                .isEqualTo(Map.of("test.pid/port", "7", "test.pid/level", "low"));
        var two = described(ConfiguredFramework.METATYPE, OTHER);
        assertThatThrownBy(() -> SettingKey.qualified(two, Map.of("port", "7")))
                .hasMessageContaining("say other.pid/port or test.pid/port");
        assertThat(SettingKey.qualified(two, Map.of("other.pid/port", "7"))).containsKey("other.pid/port");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "prot|7|it has no setting prot. There are: test.pid/port",
                "port|seven|port takes a whole number from 1 to 65535, not seven",
                "port|0|from 1",
                "port|2147483648|a whole number",
                "level|middle|low or high",
                "word|x|is a secret",
                "other.pid/port|7|there are no settings other.pid. There are: test.pid",
                "test.pid~a/port|7|takes one configuration",
                "/port|7|Invalid setting",
                "test.pid/|7|Invalid setting",
            })
    void what_no_bundle_knows_or_takes_is_refused(String key, String value, String why) throws Exception {
        var described = described(ConfiguredFramework.METATYPE);
        assertThatThrownBy(() -> SettingKey.qualified(described, Map.of(key, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }

    @Test
    void one_setting_is_set_once() throws Exception {
        var described = described(ConfiguredFramework.METATYPE);
        assertThatThrownBy(() -> SettingKey.qualified(described, Map.of("port", "7", "test.pid/port", "8")))
                .hasMessageContaining("set twice");
    }

    @Test
    void a_component_without_settings_says_so() {
        assertThatThrownBy(() -> SettingKey.qualified(Map.of(), Map.of("port", "7")))
                .hasMessageContaining("There are: none");
    }

    @Test
    void a_jar_is_read_without_being_installed() throws Exception {
        var described = new DescribedSettings();
        String long_ = "<MetaData>" + " ".repeat(1 << 20) + "</MetaData>";
        for (String document : new String[] {"<MetaData><OCD", long_}) {
            described.add(new ByteArrayInputStream(ConfiguredFramework.jar("a", document)), "a");
            assertThat(described.all()).isEmpty();
        }
        described.add(new ByteArrayInputStream(ConfiguredFramework.jar("a", ConfiguredFramework.METATYPE)), "a");
        assertThat(described.all().get("test.pid").settings()).containsOnlyKeys("port", "hosts", "level", "word");
    }
}
