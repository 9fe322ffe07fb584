package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

/// The dashboard sections of `telemetry` in a browser. `-Dpictures.record=true` puts its picture under `docs/`.
@Tag("telemetry")
class TelemetryDashboardIT {
    private static final boolean RECORDS = Boolean.getBoolean("pictures.record");
    private static final String HOSTILE = "=1+1<img src=x onerror=document.title='owned'>";

    @TempDir
    Path temp;

    private Browser browser;
    private DashboardPage page;
    private Path downloads;
    private HttpAccess http;

    @Test
    void it_charts_three_nodes_and_keeps_the_series_of_a_killed_one() throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        try (var network = new TestNetwork(temp)
                        .withShortTimeouts()
                        .set("network.mycelium.telemetry", "interval.seconds = 1");
                var opened = new Browser(temp.resolve("browser"))) {
            List<NodeProcess> all = network.nodes("founder", "elm", "oak");
            NodeProcess founder = all.getFirst();
            NodeProcess elm = all.get(1);
            network.init(founder);
            network.join(founder, elm, "elm");
            network.join(founder, all.getLast(), "oak");
            for (NodeProcess node : all) {
                node.send("component", "load", "telemetry").ok();
            }
            open(opened, founder);

            awaitCharts("hosts", 4, "elm", "founder", "oak");
            awaitHistory(founder, RECORDS ? 200 : 10);
            elm.kill();
            showsTheKilledNode(founder);
            showsItsPage();
            showsAService();
            showsASensor();
            answersAQuery();
            namesTheMissing(network, founder);
        }
    }

    private void open(Browser opened, NodeProcess node) throws Exception {
        browser = opened;
        page = new DashboardPage(browser);
        downloads = Files.createDirectory(temp.resolve("downloads"));
        browser.saveTo(downloads);
        browser.window(1360, 400, false);
        http = HttpAccess.open(node, "dashboard", "operator");
        browser.open(http.dashboard());
        browser.awaitValue("document.querySelector('#hosts select.period') !== null", true);
        browser.value("""
                (() => {
                  const select = document.querySelector('#hosts select.period');
                  select.value = '5m';
                  select.dispatchEvent(new Event('change'));
                })()""");
        scrollTo("hosts");
    }

    private static void awaitHistory(NodeProcess node, int samples) {
        String enough = "count_over_time(up{job=\"node\",node=\"elm\"}[10m]) >= " + samples;
        await().atMost(TestNetwork.SOON.plusSeconds(samples))
                .untilAsserted(() -> assertThat(
                                node.send("metrics", "query", enough).ok().out())
                        .doesNotContain("No series"));
    }

    private void showsTheKilledNode(NodeProcess founder) throws Exception {
        browser.awaitText("2/3 members reachable", "elm does not answer. Its series come from a replica.");
        // Its lines end, and their last values do not pass for present ones.
        browser.awaitValue(count("#hosts .keys button[title=elm] small"), 4);
        assertThat(browser.value(count("#hosts .keys button[title=oak] small"))).isEqualTo(0);
        scrollTo("hosts");
        browser.picture(DashboardIT.PICTURES.resolve("telemetry.webp"));

        List<String> csv =
                page.save("hosts", "CSV", downloads, "cpu.csv").lines().toList();
        assertThat(csv.getFirst()).isEqualTo("time,elm,founder,oak");
        assertThat(csv).anyMatch(line -> line.matches("[^,]+Z(,[\\d.e-]+){3}"));
        assertThat(csv.getLast()).matches("[^,]+Z,(,[\\d.e-]+){2}");
        assertThat(founder.send("metrics", "query", "node_load1", "--since", "5m")
                        .ok()
                        .out())
                .containsPattern("elm .*[▁-█]")
                .contains("come from a replica");
    }

    private void showsItsPage() throws Exception {
        page.follow("members", "elm");
        browser.awaitValue(count("#node-history .keys button[title=user], #node-history .keys button[title=used]"), 2);
        assertThat(browser.value(count("#node-history .problem:not([hidden])"))).isEqualTo(0);
        page.back();
    }

    private void showsAService() throws Exception {
        PushedSamples.ramp(http, "__name__", "mycelium_container_memory_bytes", "container", "web-shop-0123abcd");
        PushedSamples.ramp(
                http, "__name__", "mycelium_container_processor_seconds_total", "container", "web-shop-0123abcd");
        PushedSamples.ramp(http, "__name__", "mycelium_service_connections", "service", "web-shop");
        awaitCharts("service-charts", 3, "web-shop");
        browser.value("location.hash = '#/service/web-shop'");
        awaitCharts("service-history", 3, "founder");
        page.back();
    }

    private void showsASensor() throws Exception {
        PushedSamples.ramp(http, "__name__", "sensor_temperature", "device", "bed", "sensor", HOSTILE);
        awaitCharts("sensors", 1, HOSTILE + " bed");
        assertThat(page.save("sensors", "CSV", downloads, "sensor_temperature.csv"))
                .startsWith("time,'" + HOSTILE + " bed");
        browser.value("location.hash = '#/sensor/' + encodeURIComponent(%s)".formatted(JSONObject.quote(HOSTILE)));
        awaitCharts("sensor-readings", 1, HOSTILE + " bed");
        page.back();
    }

    private void answersAQuery() throws Exception {
        ask("sum(");
        browser.awaitValue(count("#query .problem:not([hidden])"), 1);

        ask("label_replace(vector(1), \"note\", %s, \"\", \"\")".formatted(JSONObject.quote(HOSTILE)));
        awaitCharts("query", 1, "note=" + HOSTILE);
        assertThat(browser.value(count("img"))).isEqualTo(0);
        String file = "label_replace-vector-1-note-1-1-img-src-x-onerror-document-t";
        Document svg = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(page.save("query", "SVG", downloads, file + ".svg"))));
        assertThat(svg.getDocumentElement().getTextContent()).contains("note=" + HOSTILE);
        assertThat(svg.getElementsByTagName("img").getLength()).isZero();
    }

    /// A member that dies before it has run `telemetry` has no replica.
    private void namesTheMissing(TestNetwork network, NodeProcess founder) throws Exception {
        network.member(founder, "ash").kill();
        TestNetwork.direct(founder, "telemetry");
        ask("node_load1");
        browser.awaitValue("/Incomplete: no data from ash/.test(document.querySelector('#query').innerText)", true);
    }

    private void ask(String expression) throws Exception {
        scrollTo("query");
        browser.value("document.querySelector('#query input').value = " + JSONObject.quote(expression));
        page.click("#query", "Draw");
    }

    /// Waits until a section has this many drawn charts, each with these lines.
    private void awaitCharts(String section, int charts, String... names) {
        String legends = """
                [...document.querySelectorAll('#%s figure:has(canvas)')]
                  .map((chart) => [...chart.querySelectorAll('.keys bdi')].map((one) => one.textContent).join())
                  .join(';')""";
        browser.awaitValue(
                legends.formatted(section), String.join(";", Collections.nCopies(charts, String.join(",", names))));
    }

    /// Only the charts near the window are updated.
    private void scrollTo(String section) throws Exception {
        browser.value("document.getElementById('%s').scrollIntoView({ behavior: 'instant' })".formatted(section));
    }

    private static String count(String selector) {
        return "document.querySelectorAll(%s).length".formatted(JSONObject.quote(selector));
    }
}
