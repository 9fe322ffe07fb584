package network.mycelium.telemetry.core.chart;

import static java.lang.Double.MAX_VALUE;
import static java.lang.Double.MIN_VALUE;
import static java.lang.Double.NEGATIVE_INFINITY;
import static java.lang.Double.NaN;
import static java.lang.Double.POSITIVE_INFINITY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.xml.parsers.DocumentBuilderFactory;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Series;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class ChartTest {
    private static final Labels UP = Labels.of(Labels.NAME, "up");
    private static final Series GAPPED =
            new Series(UP, new long[] {0, 1000, 3000, 4000}, new double[] {1, 2, 8, NaN}, 4);

    private static Series series(Labels labels, double... values) {
        return new Series(
                labels, LongStream.range(0, values.length).map(i -> i * 1000).toArray(), values, values.length);
    }

    private static Period seconds(int points) {
        return new Period(0, (points - 1) * 1000L, 1000);
    }

    private static String spark(double... values) {
        return Sparkline.of(series(UP, values), seconds(values.length), 8);
    }

    private static Document parsed(String svg) throws Exception {
        return DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
    }

    private static List<Element> elements(Document svg, String tag) {
        NodeList all = svg.getElementsByTagName(tag);
        return IntStream.range(0, all.getLength())
                .mapToObj(i -> (Element) all.item(i))
                .toList();
    }

    @Test
    void a_sparkline_spans_the_lowest_to_the_highest_mean() {
        assertThat(spark(0, 1, 2, 3, 4, 5, 6, 7)).isEqualTo("▁▂▃▄▅▆▇█");
        assertThat(spark(IntStream.range(0, 80).asDoubleStream().toArray())).isEqualTo("▁▂▃▄▅▆▇█");
        assertThat(spark(-MAX_VALUE, MAX_VALUE)).isEqualTo("▁█");
        assertThat(spark(0.3, 0.1 + 0.2, 0.3)).isEqualTo("▄▄▄");
        assertThat(spark(0, 0)).isEqualTo("▄▄");
    }

    @Test
    void a_sparkline_marks_gaps_nan_and_infinities() {
        assertThat(Sparkline.of(GAPPED, seconds(6), 24)).isEqualTo("▁▂·█?·");
        assertThat(spark(1, POSITIVE_INFINITY, NEGATIVE_INFINITY, 2)).isEqualTo("▁↑↓█");
    }

    @Test
    void numbers_are_brief_or_exact() {
        double[] values = {21.4, 1 / 3.0, 123_456_789.4, -0.0, 1e-9, 2.5e300, NaN, NEGATIVE_INFINITY};
        assertThat(DoubleStream.of(values).mapToObj(Numbers::brief))
                .containsExactly("21.4", "0.33333", "123456789", "0", "1e-9", "2.5e+300", "NaN", "-Inf");
        new Random(1)
                .longs(1000)
                .mapToDouble(Double::longBitsToDouble)
                .filter(Double::isFinite)
                .forEach(value ->
                        assertThat(Double.parseDouble(Numbers.exact(value))).isEqualTo(value));
    }

    @Test
    void a_period_ends_on_a_point_and_has_a_round_step() {
        assertThat(Period.between(0, 25_000, 10_000)).isEqualTo(new Period(5000, 25_000, 10_000));
        assertThat(LongStream.of(1, 6 * Period.HOUR, 900 * Period.DAY).map(Period::defaultStep))
                .containsExactly(1000L, 120_000L, 3 * Period.DAY);
        assertThat(LongStream.of(6 * Period.HOUR, 90_000, Period.DAY, 0).mapToObj(Period::inWords))
                .containsExactly("6 hours", "90 seconds", "1 day", "0 seconds");
    }

    @Test
    void the_legend_has_the_labels_that_differ() {
        Series a = series(Labels.of(Labels.NAME, "a", "node", "elm", "Zone", "1"));
        Series b = series(Labels.of(Labels.NAME, "b", "node", "elm"));
        assertThat(Legend.labels(List.of(a, b))).containsExactly(Labels.NAME, "Zone");
        assertThat(Legend.labels(List.of(a))).containsExactly("Zone", "node");
        assertThat(Legend.labels(List.of(GAPPED))).containsExactly(Labels.NAME);
    }

    @Test
    void csv_has_a_column_for_each_series_and_leaves_gaps_empty() {
        Series other = series(Labels.of("a", "1,2"), -0.1, NEGATIVE_INFINITY);
        assertThat(ChartCsv.of(List.of(GAPPED, other), seconds(5))).isEqualTo("""
                time,up,"{a=""1,2""}"
                1970-01-01T00:00:00Z,1,-0.1
                1970-01-01T00:00:01Z,2,'-Inf
                1970-01-01T00:00:02Z,,
                1970-01-01T00:00:03Z,8,
                1970-01-01T00:00:04Z,NaN,""");
    }

    @Test
    void csv_keeps_formulas_and_control_characters_as_text() {
        List<Series> all = List.of(
                series(Labels.of(Labels.NAME, "=1+1")),
                series(Labels.of(Labels.NAME, "\t@x\r\u001b")),
                series(Labels.of("a", "; -2")));
        assertThat(ChartCsv.of(all, seconds(1)).lines().findFirst())
                .contains("time,'=1+1,\\u0009@x\\u000d\\u001b,\"{a=\"\";' -2\"\"}\"");
    }

    @Test
    void svg_has_axes_a_legend_and_a_break_at_each_gap() throws Exception {
        Document svg = parsed(ChartSvg.of("up < 9", List.of(GAPPED), seconds(6), List.of("A note.")));
        assertThat(elements(svg, "text").stream().map(Element::getTextContent))
                .contains("up < 9", "0", "8", "00:00:00", "00:00:05", "up", "A note.");
        assertThat(((Element) elements(svg, "g")
                                .getFirst()
                                .getElementsByTagName("path")
                                .item(0))
                        .getAttribute("d"))
                .isEqualTo("M90.0 305.0h0L244.0 270.0M552.0 60.0h0");
    }

    @Test
    void svg_keeps_markup_and_control_characters_as_text() throws Exception {
        String label = "</text><script>&%s]]>\0\u001b\uffff\ud800🌱";
        Document svg = parsed(
                ChartSvg.of(label.repeat(9), List.of(series(Labels.of("a", label), 1)), seconds(1), List.of(label)));
        assertThat(elements(svg, "script")).isEmpty();
        assertThat(elements(svg, "text").stream().map(Element::getTextContent))
                .contains("a=</text><script>&%s]]>\\u0000\\u001b\\uffff\\ud800🌱");
    }

    @Test
    void svg_draws_any_values_within_its_axes() throws Exception {
        double[] odd = {0, -5, 0.3, 0.1 + 0.2, 1e12, 1e12 + 1, MAX_VALUE, -MAX_VALUE, MIN_VALUE, NaN};
        for (double a : odd) {
            for (double b : odd) {
                ValueAxis axis = ValueAxis.of(List.of(series(UP, a, b)));
                assertThat(axis.parts()).isBetween(1, 7);
                if (Double.isFinite(a)) {
                    assertThat(axis.share(a)).as("%s with %s", a, b).isBetween(-0.01, 1.01);
                }
            }
        }
        assertThat(ValueAxis.of(List.of(series(UP, 0, 1e9))).label(1)).isEqualTo("200M");
        assertThat(elements(parsed(ChartSvg.of("none", List.of(), seconds(1), List.of())), "g"))
                .isEmpty();
    }
}
