package network.mycelium.telemetry.core.alert.template;

import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.telemetry.series.Labels;
import org.junit.jupiter.api.Test;

class TemplateTest {
    private static String expand(String text, double value) {
        return new Template(text).expand(Labels.of("node", "elm", "room", "{{ $value }}"), value);
    }

    @Test
    void numbers_are_printed_as_prometheus_prints_them() {
        assertThat(expand("{{ $value }}", 1234567)).isEqualTo("1.234567e+06");
        assertThat(expand("{{ $value | humanize }}", 1234567)).isEqualTo("1.235M");
        assertThat(expand("{{ humanize $value }}", 0.12)).isEqualTo("120m");
        assertThat(expand("{{ $value | humanize1024 }}", 1048576)).isEqualTo("1Mi");
        assertThat(expand("{{ $value | humanizePercentage }}", 0.1234567)).isEqualTo("12.35%");
        assertThat(expand("{{ $value | humanizeDuration }}", 90061)).isEqualTo("1d 1h 1m 1s");
        assertThat(expand("{{ $value | humanizeTimestamp }}", 1435065584.128))
                .isEqualTo("2015-06-23 13:19:44.128 +0000 UTC");
        assertThat(expand("{{ printf \"%.2f%%\" $value }}", 2.5)).isEqualTo("2.50%");
        assertThat(expand("{{ $value | humanize }} {{ $value | printf \"%.1f\" }}", Double.NaN))
                .isEqualTo("NaN NaN");
    }

    @Test
    void a_label_is_never_expanded_and_an_absent_one_is_empty() {
        assertThat(expand("{{ $labels.room }} on {{- .Labels.node }}{{ $labels.rack }}", 1))
                .isEqualTo("{{ $value }} onelm");
    }

    @Test
    void other_actions_stay_as_they_are() {
        String text = "{{ range query \"up\" }}{{ $labels.node }}{{ end }} {{ open";
        assertThat(expand(text, 1)).isEqualTo("{{ range query \"up\" }}elm{{ end }} {{ open");
        assertThat(new Template(text).unsupported()).hasSize(3);
    }

    @Test
    void a_long_result_is_cut() {
        assertThat(expand("{{ $labels }}".repeat(1000), 1)).hasSize(4096).endsWith("…");
    }
}
