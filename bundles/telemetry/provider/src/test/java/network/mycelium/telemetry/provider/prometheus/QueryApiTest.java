package network.mycelium.telemetry.provider.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.TimeSeries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryApiTest {
    private static final Map<String, String> FORM = Map.of("Content-Type", "application/x-www-form-urlencoded");

    private final MemoryTimeSeries series = new MemoryTimeSeries();
    private PrometheusServlet servlet = new PrometheusServlet(series);

    @BeforeEach
    void load() {
        series.append(List.of(
                new Sample(Labels.of("__name__", "up", "job", "a"), 1000, 1),
                new Sample(Labels.of("__name__", "up", "job", "a"), 2500, 0.5),
                new Sample(Labels.of("__name__", "up", "job", "b"), 1000, Double.NaN),
                new Sample(Labels.of("__name__", "door", "room.name", "<b>\"ä\"\n"), 9000, 1)));
    }

    private Exchange get(String target) {
        return new Exchange(servlet, "GET", target, Map.of(), new byte[0]);
    }

    private List<Object> list(String target) {
        return get(target).json().getJSONArray("data").toList();
    }

    private List<Object> warnings(String target) {
        return get(target).json().getJSONArray("warnings").toList();
    }

    @Test
    void each_type_of_value_has_the_json_of_prometheus() {
        assertThat(get("query?query=sum(up>0)&time=2.5").text())
                .isEqualTo("{\"status\":\"success\",\"data\":{\"resultType\":\"vector\","
                        + "\"result\":[{\"metric\":{},\"value\":[2.500,\"0.5\"]}]}}");
        assertThat(get("query?query=1/0&time=1970-01-01T01:00:04%2B01:00").text())
                .contains("{\"resultType\":\"scalar\",\"result\":[4,\"+Inf\"]}");
        assertThat(get("query?query='a'&time=4").text()).contains("{\"resultType\":\"string\",\"result\":[4,\"a\"]}");
        assertThat(get("query_range?query=up&start=1&end=3&step=2s").text())
                .contains("{\"metric\":{\"__name__\":\"up\",\"job\":\"a\",\"node\":\"elm\"},"
                        + "\"values\":[[1,\"1\"],[3,\"0.5\"]]},")
                .contains("[3,\"NaN\"]]}]");
    }

    @Test
    void the_requests_of_a_grafana_data_source_are_answered() {
        var health = new Exchange(servlet, "POST", "api/v1/query", FORM, "query=1%2B1&time=4".getBytes(UTF_8));

        assertThat(health.text()).contains("[4,\"2\"]");
        assertThat(get("api/v1/status/buildinfo").json().query("/data/version")).isEqualTo("3.0.0");
        assertThat(get("api/v1/metadata?limit=10").text()).isEqualTo("{\"status\":\"success\",\"data\":{}}");
        assertThat(list("api/v1/query_exemplars?query=up&start=1&end=2")).isEmpty();
        assertThat(list("api/v1/label/__name__/values?start=0&end=10&limit=40000"))
                .containsExactly("door", "up");
    }

    @Test
    void series_and_labels_are_listed_once_and_in_order() {
        assertThat(list("series?match[]=up&match%5B%5D={job='a'}")).hasSize(2);
        assertThat(list("labels")).containsExactly("__name__", "job", "node", "room.name");
        assertThat(list("labels?end=5")).containsExactly("__name__", "job", "node");
        assertThat(list("label/job/values?match[]=door&match[]=up")).containsExactly("a", "b");
        assertThat(list("label/U__room_2e_name/values")).containsExactly("<b>\"ä\"\n");
        assertThat(list("labels?start=-292273086-05-16T16:47:06Z&end=1e30")).hasSize(4);
    }

    @Test
    void what_may_mislead_gives_a_warning() {
        assertThat(warnings("labels?limit=1")).containsExactly("results truncated due to limit");
        assertThat(get("query?query=up&time=3&limit=1")
                        .json()
                        .query("/data/result")
                        .toString())
                .doesNotContain("\"b\"");
        assertThat(warnings("query?query=1&stats=all").toString()).contains("stats is not supported");
        assertThat(warnings("query?query=quantile(2,up)").toString()).contains("between 0 and 1");

        series.missing("oak", "yew");

        for (String target : List.of("query?query=up", "query_range?query=up&start=1&end=2&step=1", "labels")) {
            assertThat(warnings(target).toString()).contains("missing or incomplete: oak, yew.");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "query|400|bad_data|query is missing",
                "query?query=sum(|400|bad_data|At column 5",
                "query?query=%zz|400|bad_data|invalid escape",
                "query?query=1&time=noon|400|bad_data|time is invalid",
                "query?query=1&time=NaN|400|bad_data|time is invalid",
                "query?query=1&limit=-1|400|bad_data|limit is invalid",
                "query?query=1&timeout=soon|400|bad_data|timeout is invalid",
                "query?query=1&lookback_delta=1h|400|bad_data|only be 5m",
                "query?query=up*on()up&time=3&timeout=1h|422|execution|many-to-many",
                "query_range?query=1&start=1&end=2|400|bad_data|step is missing",
                "query_range?query=1&start=1&end=2&step=0|400|bad_data|at least 1 ms",
                "query_range?query=1&start=2&end=1&step=1|400|bad_data|before its start",
                "query_range?query=1&start=0&end=1e9&step=1|422|execution|limit is 11000",
                "series|400|bad_data|match[] is missing",
                "series?match[]=sum(up)|400|bad_data|Expected a selector",
                "labels?start=2&end=1|400|bad_data|before start",
                "targets|404|not_found|no such route"
            })
    void a_bad_request_is_refused_with_its_reason(String target, int status, String type, String reason) {
        Exchange refused = get(target);

        assertThat(refused.status).isEqualTo(status);
        assertThat(refused.json().getString("errorType")).isEqualTo(type);
        assertThat(refused.json().getString("error")).contains(reason);
    }

    @Test
    void a_wrong_method_and_a_body_that_is_no_small_form_are_refused() {
        byte[] large = new byte[PrometheusServlet.MAX_FORM + 1];

        assertThat(new Exchange(servlet, "DELETE", "series", Map.of(), new byte[0]).status)
                .isEqualTo(405);
        assertThat(get("write").status).isEqualTo(405);
        assertThat(new Exchange(servlet, "POST", "query", FORM, large).status).isEqualTo(413);
        assertThat(new Exchange(servlet, "POST", "query", Map.of(), "{}".getBytes(UTF_8)).status)
                .isEqualTo(415);
    }

    @Test
    void a_client_does_not_wait_beyond_its_timeout() {
        var released = new CountDownLatch(1);
        Class<?>[] types = {TimeSeries.class};
        servlet = new PrometheusServlet(
                (TimeSeries) Proxy.newProxyInstance(types[0].getClassLoader(), types, (_, method, arguments) -> {
                    released.await();
                    return method.invoke(series, arguments);
                }));

        Exchange late = get("query?query=1&timeout=1ms");
        released.countDown();

        assertThat(late.status).isEqualTo(503);
        assertThat(late.json().getString("errorType")).isEqualTo("timeout");
        assertThat(get("query?query=1&timeout=1h").json().has("warnings")).isFalse();
    }

    @Test
    void a_slot_is_free_again_when_all_its_holders_have_left() throws InterruptedException {
        var slots = new RequestSlots(1, Duration.ZERO);
        RequestSlots.Slot slot = slots.take();
        slot.share();

        slot.close();
        assertThatThrownBy(slots::take).hasMessageContaining("limit of 1");
        slot.close();
        slots.take().close();
    }
}
