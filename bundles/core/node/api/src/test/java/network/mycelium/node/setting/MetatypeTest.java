package network.mycelium.node.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class MetatypeTest {
    private static final String DOCUMENT = """
            <metatype:MetaData xmlns:metatype="http://www.osgi.org/xmlns/metatype/v1.2.0">
              <OCD id="one"><AD id="size" type="Integer" default="3" description="How many"/></OCD>
              <OCD id="two"><AD id="size" type="String" cardinality="9"/><AD id="on" type="Boolean"/>\
            <AD id="port" type="Integer" min="1" max="65535"/>\
            <AD id="ports" type="Long" cardinality="9"/>\
            <AD id="colour" type="String"><Option label="Red" value="red"/><Option label="Blue" value="blue"/></AD></OCD>
              <Designate pid="first"><Object ocdref="one"/></Designate>
              <Designate pid="second"><Object ocdref="two"/></Designate>
              <Designate factoryPid="many"><Object ocdref="two"/></Designate>
            </metatype:MetaData>
            """;

    private static ByteArrayInputStream in(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void each_pid_has_the_settings_of_its_own_class() throws Exception {
        Map<String, Metatype> found = Metatype.read(in(DOCUMENT));
        assertThat(found).containsOnlyKeys("first", "second", "many");
        assertThat(found.get("first").settings())
                .containsExactly(
                        Map.entry("size", new Setting("size", "Integer", false, "3", "How many", "", "", List.of())));
        assertThat(found.get("second").settings().keySet()).containsExactly("size", "on", "port", "ports", "colour");
        assertThat(found.get("second").get("size").several()).isTrue();
        assertThat(found.get("second").isFactory()).isFalse();
        assertThat(Metatype.of("many~one", found))
                .hasValueSatisfying(many -> assertThat(many.isFactory()).isTrue());
        assertThatThrownBy(() -> found.get("first").get("sise"))
                .hasMessage("there is no setting sise. There are: size");
    }

    @Test
    void a_value_of_another_type_is_refused() throws Exception {
        Setting size = Metatype.read(in(DOCUMENT)).get("first").get("size");
        assertThat(size.value("-4")).isEqualTo(-4);
        assertThatThrownBy(() -> size.value("many")).hasMessage("size takes a whole number up to 2147483647, not many");
        assertThatThrownBy(() -> size.value("4000000000")).hasMessageContaining("not 4000000000");
    }

    @Test
    void bounds_options_and_lists_are_kept_to() throws Exception {
        Metatype all = Metatype.read(in(DOCUMENT)).get("second");
        Setting port = all.get("port");
        assertThat(port.value("65535")).isEqualTo(65535);
        assertThatThrownBy(() -> port.value("0")).hasMessage("port takes a whole number from 1 to 65535, not 0");
        assertThatThrownBy(() -> port.value("65536")).hasMessageContaining("from 1 to 65535");
        assertThat(all.get("ports").value("1, 2")).isEqualTo(List.of(1L, 2L));
        assertThatThrownBy(() -> all.get("ports").value("1,two")).hasMessage("ports takes a whole number, not two");
        assertThatThrownBy(() -> all.get("colour").value("green")).hasMessage("colour takes red or blue, not green");
        assertThat(all.get("on").value("TRUE")).isEqualTo(true);
    }

    @Test
    void a_value_is_told_in_one_short_line() throws Exception {
        Setting size = Metatype.read(in(DOCUMENT)).get("first").get("size");
        assertThatThrownBy(() -> size.value("\t" + "x".repeat(10_000)))
                .message()
                .hasSizeLessThan(200)
                .doesNotContain("\t");
    }

    @Test
    void what_is_no_document_is_refused() {
        assertThatThrownBy(() -> Metatype.read(in(DOCUMENT.substring(0, 200)))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> Metatype.read(in("<MetaData>" + " ".repeat(1 << 20) + "</MetaData>")))
                .hasMessage("it is longer than 1,048,576 bytes");
    }

    @Test
    void no_document_reads_files_or_fails_but_as_malformed() throws Exception {
        String external =
                "<!DOCTYPE m [<!ENTITY x SYSTEM \"file:///etc/hostname\">]>" + DOCUMENT.replace("first", "&x;");
        assertThatThrownBy(() -> Metatype.read(in(external))).isInstanceOf(IOException.class);
        long seed = Seeds.first();
        var random = new Random(seed);
        byte[] good = DOCUMENT.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < 2_000; i++) {
            byte[] bad = good.clone();
            for (int n = random.nextInt(4); n >= 0; n--) {
                bad[random.nextInt(bad.length)] = (byte) random.nextInt(128);
            }
            try {
                Metatype.read(new ByteArrayInputStream(bad))
                        .values()
                        .forEach(m -> assertThat(m.settings()).isNotNull());
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("ParseError");
            }
        }
    }

    @Test
    void numbers_are_of_their_types_and_within_their_bounds() {
        assertThat(type("Long", "", "").value("5")).isEqualTo(5L);
        assertThat(type("Boolean", "", "").value("TRUE")).isEqualTo(true);
        assertThat(type("Double", "0.5", "1").value("0.75")).isEqualTo(0.75);
        for (String[] bad : new String[][] {
            {"Double", "NaN"}, {"Float", "Infinity"}, {"Boolean", "yes"}, {"Byte", "200"}, {"Short", ""}
        }) {
            assertThatThrownBy(() -> type(bad[0], "", "").value(bad[1])).hasMessageContaining("takes");
        }
        assertThat((Object[]) Setting.property(List.of(1, 2)))
                .isInstanceOf(Integer[].class)
                .containsExactly(1, 2);
        assertThat((Object[]) Setting.property(List.of())).isInstanceOf(String[].class);
        assertThat(Setting.property(7)).isEqualTo(7);
    }

    private static Setting type(String type, String least, String most) {
        return new Setting("n", type, false, "", "", least, most, List.of());
    }
}
