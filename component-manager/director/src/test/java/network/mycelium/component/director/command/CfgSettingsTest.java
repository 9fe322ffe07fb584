package network.mycelium.component.director.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.node.command.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CfgSettingsTest {
    @TempDir
    Path temp;

    @Test
    void placeholders_are_left_to_each_node_unless_they_name_a_key() throws IOException {
        Path file = Files.writeString(temp.resolve("pool-shop.cfg"), """
                \uFEFF# ${not:+read}
                name : shop\r
                url = h2:${karaf.data}/\\
                      ${name}
                user = ${env:DB_USER:-${user.name}}
                """);
        assertThat(CfgSettings.read(file))
                .isEqualTo(Map.of(
                        "pool~shop/name", "shop",
                        "pool~shop/url", "h2:$[prop:karaf.data;default=]/shop",
                        "pool~shop/user", "$[env:DB_USER;default=$[prop:user.name;default=]]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.conf | a = b           | expected PID.cfg
            a.cfg  | ''              | it has no setting
            a.cfg  | a = I"1"        | text only
            a.cfg  | a = ${b:+c}     | cannot carry ${b} in a
            a.cfg  | a = ${b:-[::1]} | cannot carry ${b} in a
            """)
    void what_a_directive_cannot_express_is_refused(String name, String text, String message) throws IOException {
        Path file = Files.writeString(temp.resolve(name), text);
        assertThatThrownBy(() -> CfgSettings.read(file))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(message);
    }
}
