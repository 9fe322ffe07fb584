package network.mycelium.telemetry.core.sensor;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class PayloadsTest {
    private static final String TASMOTA = """
            {"Time":"2026-01-05T10:00:00","POWER":"ON","ENERGY":{"Power":42,"Voltage":[230.5,231]},
             "DS18B20-1":{"Temperature":"-3.5"},"update":null,"Température":7}""";

    private static Map<String, Double> parse(String payload) {
        return Payloads.parse(payload.getBytes(UTF_8), "value", 1);
    }

    private static void refused(String payload, String reason) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(payload)).withMessageContaining(reason);
    }

    @Test
    void a_plain_value_is_a_number_a_boolean_or_a_switch_state() {
        Map.of("21.5", 21.5, " -4\r\n", -4.0, "+.5E2", 50.0, "007", 7.0, "\"12\"", 12.0, "3.", 3.0)
                .forEach((text, value) -> assertThat(parse(text)).as(text).isEqualTo(Map.of("value", value)));
        Map.of("true", 1.0, "False", 0.0, "ON", 1.0, "off", 0.0)
                .forEach((text, value) -> assertThat(parse(text)).as(text).isEqualTo(Map.of("value", value)));
    }

    @Test
    void nested_fields_and_arrays_are_flattened_and_other_text_is_ignored() {
        assertThat(parse(TASMOTA))
                .isEqualTo(Map.of(
                        "power", 1.0,
                        "energy_power", 42.0,
                        "energy_voltage_0", 230.5,
                        "energy_voltage_1", 231.0,
                        "ds18b20_1_temperature", -3.5,
                        "température", 7.0));
        assertThat(parse("[1,2]")).isEqualTo(Map.of("value_0", 1.0, "value_1", 2.0));
    }

    @Test
    void a_bom_utf_16_crlf_and_a_terminator_change_nothing() {
        Map<String, Double> clean = parse(TASMOTA);
        assertThat(parse("\ufeff" + TASMOTA.replace("\n", "\r\n"))).isEqualTo(clean);
        assertThat(parse(TASMOTA + "\0")).isEqualTo(clean);
        assertThat(Payloads.parse(TASMOTA.getBytes(UTF_16), "value", 1)).isEqualTo(clean);
    }

    @Test
    void the_scale_is_exact_and_spares_booleans() {
        assertThat(Payloads.parse("{\"t\":21300,\"on\":true}".getBytes(UTF_8), "value", 0.001))
                .isEqualTo(Map.of("t", 21.3, "on", 1.0));
    }

    @Test
    void text_that_is_not_clearly_a_number_is_refused() {
        for (String text : new String[] {"21,5", "21.5 C", "nan", "Infinity", "0x10", "1d", "1e999", "1 2", "open"}) {
            refused(text, "expected a number");
        }
        refused(" \n", "empty");
        refused("{\"a\":1e999}", "out of range");
        refused("{\"state\":\"online\"}", "has no number");
        refused("{\"a\":1", "its JSON is invalid: at character 7");
        refused("{\"a_b\":1,\"A\":{\"b\":2}}", "two keys differ only");
    }

    @Test
    void a_reason_never_quotes_the_payload() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("{\"hunter2\":1,\"hunter2\":2}"))
                .withMessage("its JSON is invalid: a key appears twice");
    }

    @Test
    void binary_huge_deep_and_wide_payloads_are_refused() {
        byte[] binary = {(byte) 0x89, 'P', 'N', 'G', 0, 1};
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Payloads.parse(binary, "value", 1))
                .withMessageContaining("binary");
        assertThat(Payloads.excerpt(binary)).isEqualTo("0x89504e470001");
        assertThat(parse(" ".repeat(65_535) + "1")).hasSize(1);
        refused(" ".repeat(65_536) + "1", "larger than 64 KiB");
        assertThat(Payloads.excerpt("😀".repeat(20_000).getBytes(UTF_8))).isEqualTo("😀".repeat(200) + "...");
        assertThat(parse("{\"a\":".repeat(8) + "1" + "}".repeat(8))).containsKey("a_a_a_a_a_a_a_a");
        refused("{\"a\":".repeat(9) + "1" + "}".repeat(9), "deeper than 8 levels");
        refused("[".repeat(60_000), "deeper than 8 levels");
        refused("{\"%s\":1}".formatted("k".repeat(129)), "longer than 128");
        refused(
                IntStream.range(0, 129).mapToObj(Integer::toString).collect(Collectors.joining(",", "[", "]")),
                "more than 128 values");
    }

    @Test
    void a_mutated_payload_gives_finite_values_with_plain_names_or_a_reason() {
        Seeds.each(3000, seed -> {
            var random = new Random(seed * 7919);
            byte[] payload = TASMOTA.getBytes(UTF_8);
            for (int i = random.nextInt(3); i >= 0; i--) {
                payload[random.nextInt(payload.length)] = (byte) random.nextInt(random.nextBoolean() ? 128 : 256);
            }
            assertThat(Payloads.excerpt(payload)).isNotEmpty();
            try {
                Payloads.parse(payload, "value", 1).forEach((name, value) -> {
                    assertThat(name).matches("[\\p{L}\\p{M}\\p{N}_]+");
                    assertThat(value).isFinite();
                });
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageMatching("(it|its|a|two|expected) .*");
            }
        });
    }
}
