package network.mycelium.telemetry.core.exposition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Reader;
import java.util.List;
import network.mycelium.telemetry.core.exposition.Exposition.Format;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import org.junit.jupiter.api.Test;

class ExpositionTest {
    private final SeriesTable table = new SeriesTable(100);
    private Labels source = Labels.EMPTY;
    private long time;

    private List<Sample> samples(Format format, String text) throws IOException {
        table.begin(++time, source);
        Exposition.read(Reader.of(text), format, table);
        return table.end();
    }

    private List<String> read(Format format, String text) throws IOException {
        return samples(format, text).stream()
                .map(s -> s.labels() + " " + (Sample.isStale(s.value()) ? "stale" : s.value()) + " @" + s.time())
                .toList();
    }

    private List<String> read(String text) throws IOException {
        return read(Format.PROMETHEUS, text);
    }

    @Test
    void the_text_format_is_read_as_exporters_write_it() throws IOException {
        String text = "\uFEFF" + """
                # HELP requests_total Requests.
                requests_total{method="post",code="200",} 1027 1395066363000\r

                \tspaced { a = "b" , c="" }\t12.47
                a:b 1.5e+09
                weird{problem="} # \\"x\\"\\n",path="C:\\\\DIR\\TEMP"} +Inf -3982045
                {"dotted.name","a.b"="ü"} NaN
                empty{} -inf
                large 18446744073709551615""";
        assertThat(read(text))
                .containsExactly(
                        "requests_total{code=\"200\", method=\"post\"} 1027.0 @1395066363000",
                        "spaced{a=\"b\"} 12.47 @1",
                        "a:b 1.5E9 @1",
                        "weird{path=\"C:\\\\DIR\\\\TEMP\", problem=\"} # \\\"x\\\"\\n\"} Infinity @-3982045",
                        "dotted.name{a.b=\"ü\"} NaN @1",
                        "empty -Infinity @1",
                        "large 1.8446744073709552E19 @1");
    }

    @Test
    void open_metrics_has_exemplars_timestamps_in_seconds_and_an_end() throws IOException {
        String text = """
                # TYPE a histogram
                # UNIT a seconds
                a_bucket{le="0.1"} 8 # {trace_id="x y"} 0.054 1520879607.7
                a_count 17 1520879607.789 # {} 1
                """;
        Format format = Format.of("application/openmetrics-text; version=1.0.0; charset=utf-8");
        assertThat(read(format, text + "# EOF\n"))
                .containsExactly("a_bucket{le=\"0.1\"} 8.0 @1", "a_count 17.0 @1520879607789");
        assertThatThrownBy(() -> read(format, text)).hasMessageContaining("incomplete");
    }

    @Test
    void an_invalid_line_is_refused_with_its_number() {
        for (String line : List.of(
                "a",
                "a 1f",
                "a 0x10",
                "a 1 2 3",
                "a 1 NaN",
                "a{b} 1",
                "a{b=c} 1",
                "a{b=\"c} 1",
                "a{b=\"c\" 1",
                "1a 1",
                "a{b=\"1\",b=\"2\"} 1",
                "{b=\"c\"} 1",
                "a-b 1",
                "<html>",
                "a{b=\"\\",
                "a{b=\"1\" c=\"2\"} 1")) {
            assertThatThrownBy(() -> read("ok 1\n" + line + "\n"), line)
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("line 2: ");
        }
    }

    @Test
    void limits_end_a_reading() throws IOException {
        assertThatThrownBy(() -> read("a 1\n".repeat(101))).hasMessageContaining("limit of 100 samples");
        String huge = "x".repeat(Exposition.MAX_LINE);
        assertThatThrownBy(() -> read("a{b=\"" + huge + "\"} 1")).hasMessageContaining("limit of 16384 characters");
        assertThat(read("# HELP a " + huge + huge + "\na 1")).hasSize(1);
    }

    @Test
    void a_series_that_vanishes_gets_one_stale_marker_unless_it_had_its_own_time() throws IOException {
        read("a 1\nb 2\nc 3 77");
        assertThat(read("a 1")).containsExactly("a 1.0 @2", "b stale @2");
        assertThat(read("a 1")).containsExactly("a 1.0 @3");
        assertThat(read("b 1")).containsExactly("b 1.0 @4", "a stale @4");
    }

    @Test
    void another_order_of_labels_is_the_same_series() throws IOException {
        Labels first =
                samples(Format.PROMETHEUS, "a{x=\"1\",y=\"2\"} 1").getFirst().labels();
        assertThat(samples(Format.PROMETHEUS, "a{y=\"2\",x=\"1\"} 2\na{x=\"1\",y=\"2\"} 3"))
                .singleElement()
                .satisfies(sample -> assertThat(sample.labels()).isSameAs(first))
                .satisfies(sample -> assertThat(sample.value()).isEqualTo(2));
    }

    @Test
    void a_label_that_contradicts_the_source_is_exported() throws IOException {
        source = Labels.of("node", "elm");
        assertThat(read("a{node=\"oak\"} 1\nb{node=\"elm\"} 1\nc{node=\"oak\",exported_node=\"ash\"} 1"))
                .containsExactly(
                        "a{exported_node=\"oak\", node=\"elm\"} 1.0 @1",
                        "b{node=\"elm\"} 1.0 @1",
                        "c{exported_exported_node=\"oak\", exported_node=\"ash\", node=\"elm\"} 1.0 @1");
    }

    @Test
    void a_renamed_source_ends_its_old_series() throws IOException {
        source = Labels.of("node", "elm");
        read("a 1");
        source = Labels.of("node", "oak");
        assertThat(read("a 1")).containsExactly("a{node=\"oak\"} 1.0 @2", "a{node=\"elm\"} stale @2");
    }

    @Test
    void written_labels_are_parsed_back() {
        String value = "a\\n\"}\n\\";
        assertThat(SeriesText.parse("m" + SeriesText.labels("k", value)).get("k"))
                .isEqualTo(value);
    }
}
