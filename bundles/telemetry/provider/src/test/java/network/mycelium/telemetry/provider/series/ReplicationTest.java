package network.mycelium.telemetry.provider.series;

import static network.mycelium.telemetry.provider.series.TestCluster.upTo;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import network.mycelium.node.command.Access;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicationTest {
    private static final String ELM = "load{node='elm'}";

    @TempDir
    Path temp;

    private TestCluster cluster;

    @BeforeEach
    void open() throws IOException {
        cluster = new TestCluster(temp);
        for (String name : List.of("ash", "elm", "oak")) {
            cluster.open(name);
        }
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private String holder() {
        return cluster.node("elm")
                .replication
                .holder(new Members.Peer(TestCluster.id("elm"), "elm", true))
                .orElseThrow()
                .name();
    }

    private QueryResult query(String node, String expression) {
        return cluster.node(node).query(expression, cluster.clock.millis, QueryScope.NETWORK);
    }

    @Test
    void a_query_reads_each_member_once_and_a_node_query_only_this_node() {
        cluster.measure(cluster.node("ash"), 1);
        cluster.measure(cluster.node("elm"), 2);
        cluster.measure(cluster.node("oak"), 4);
        cluster.replicate();

        QueryResult sum = query("ash", "sum(load)");
        assertThat(sum.series().getFirst().value(0)).isEqualTo(7);
        assertThat(sum.warnings()).isEmpty();
        assertThat(sum.missing()).isEmpty();
        assertThat(cluster.node("elm")
                        .query("sum(load)", cluster.clock.millis, QueryScope.NODE)
                        .series()
                        .getFirst()
                        .value(0))
                .isEqualTo(2);
        assertThat(cluster.node("oak")
                        .find(PromQl.selector("load"), 0, cluster.clock.millis, QueryScope.NETWORK)
                        .series())
                .extracting(series -> series.labels().get("node"))
                .containsExactly("ash", "elm", "oak");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_replica_has_the_last_samples_of_a_killed_member(boolean noticed) throws Exception {
        for (int i = 0; i < 5; i++) {
            cluster.measure(cluster.node("elm"), i);
            cluster.replicate();
        }
        cluster.kill("elm");
        if (noticed) {
            cluster.declareDown("elm");
        }
        for (String name : List.of("ash", "oak")) {
            assertThat(cluster.values(cluster.node(name), ELM)).isEqualTo(upTo(5));
            assertThat(query(name, "load").warnings())
                    .containsExactly("elm does not answer. Its series come from a replica.");
            assertThat(query(name, "load").missing()).isEmpty();
        }
    }

    @Test
    void a_partial_answer_names_the_member_that_is_missing() throws Exception {
        String holder = holder();
        cluster.measure(cluster.node("elm"), 0);
        cluster.replicate();
        cluster.kill("elm");
        cluster.kill(holder);
        assertThat(query(holder.equals("ash") ? "oak" : "ash", "load").missing())
                .contains("elm");
    }

    @Test
    void a_member_that_was_offline_for_a_week_fills_the_gap() throws Exception {
        SeriesNode elm = cluster.node("elm");
        cluster.measure(elm, 0);
        cluster.replicate();
        int week = 7 * 8640;
        for (int i = 1; i < week; i++) {
            cluster.measure(elm, i);
            if (i % 2000 == 0) {
                elm.sync();
            }
        }
        cluster.replicate();
        cluster.kill("elm");
        assertThat(cluster.values(cluster.node("ash"), ELM)).isEqualTo(upTo(week));
    }

    @Test
    void the_replica_is_complete_after_any_sequence_of_syncs_and_crashes() throws Exception {
        var random = new Random(Seeds.first());
        String holder = holder();
        cluster.replicate();
        int stored = 0;
        for (int step = 0; step < 300; step++) {
            switch (random.nextInt(20)) {
                case 0 -> cluster.restart(holder);
                case 1 -> {
                    cluster.node("elm").sync();
                    cluster.restart("elm");
                }
                case 2 -> cluster.clock.millis += random.nextLong(3 * 3_600_000);
                case 3, 4 -> cluster.node("elm").flush();
                case 5, 6 -> cluster.node(holder).flush();
                case 7, 8, 9 -> cluster.replicate();
                default -> cluster.measure(cluster.node("elm"), stored++);
            }
        }
        cluster.replicate();
        cluster.kill("elm");
        assertThat(cluster.values(cluster.node(holder), ELM)).isEqualTo(upTo(stored));
    }

    @Test
    void a_read_only_member_reports_only_about_itself_and_keeps_no_replica() throws Exception {
        cluster.certify("fir", Access.READ_ONLY);
        SeriesNode fir = cluster.open("fir");
        cluster.measure(fir, 1);
        fir.append(List.of(new Sample(Labels.of("__name__", "load", "node", "elm"), cluster.clock.millis, 99)));
        cluster.replicate();

        assertThat(fir.replication.assigned()).isEmpty();
        assertThat(cluster.values(cluster.node("ash"), "load")).containsExactly(1.0);
        cluster.kill("fir");
        assertThat(cluster.values(cluster.node("ash"), "load")).containsExactly(1.0);
    }

    @Test
    void a_restricted_member_reads_no_series_of_others() throws Exception {
        cluster.measure(cluster.node("elm"), 1);
        cluster.certify("fir", Access.RESTRICTED);
        cluster.open("fir");
        assertThat(query("fir", "load").series()).isEmpty();
        assertThat(query("fir", "load").missing()).containsExactly("ash", "elm", "oak");
    }

    @Test
    void a_replica_that_is_not_updated_becomes_a_health_problem() throws Exception {
        SeriesNode holder = cluster.node(holder());
        cluster.kill("elm");
        cluster.replicate();
        assertThat(SeriesHealth.look(holder, cluster.clock.instant()).problems())
                .isEmpty();
        cluster.clock.millis += 600_000;
        cluster.replicate();
        assertThat(SeriesHealth.look(holder, cluster.clock.instant()).problems())
                .singleElement()
                .asString()
                .contains("series of elm is not updated");
    }
}
