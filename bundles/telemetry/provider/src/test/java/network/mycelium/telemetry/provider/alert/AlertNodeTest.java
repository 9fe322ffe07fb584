package network.mycelium.telemetry.provider.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Statement;
import network.mycelium.node.command.Access;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.alert.Silence;
import network.mycelium.telemetry.core.alert.RuleFile;
import network.mycelium.telemetry.series.LabelMatcher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The protocol, the log, the members' rights and draining.
class AlertNodeTest {
    private static final List<LabelMatcher> ELM = List.of(LabelMatcher.equal("node", "elm"));

    @TempDir
    Path temp;

    private TestNodes nodes;

    @BeforeEach
    void create() {
        nodes = new TestNodes(temp);
    }

    @AfterEach
    void close() throws Exception {
        nodes.close();
    }

    private void addRule(String scope, Map<String, String> rule) throws IdentityException {
        Map<String, Object> group = Map.of("name", "group", "scope", scope, "rules", List.of(rule));
        nodes.files.set(RuleFile.parse("test", Map.of("groups", List.of(group))));
    }

    @Test
    void records_are_pushed_and_a_member_that_was_down_pulls_them() throws Exception {
        AlertNode elm = nodes.open("elm");
        AlertNode oak = nodes.open("oak");
        Silence silence = elm.alerts.silence(ELM, Duration.ofHours(1), "new disk");
        await().untilAsserted(() -> assertThat(oak.alerts.silences()).containsExactly(silence));

        nodes.kill("elm");
        AlertNode ash = nodes.open("ash");
        assertThat(ash.members.isSettled()).isFalse();
        ash.sync();
        assertThat(ash.members.isSettled()).isTrue();
        assertThat(ash.alerts.silences()).containsExactly(silence);
    }

    @Test
    void a_lone_node_has_its_states_after_a_kill_and_repeats_no_message() throws Exception {
        addRule("network", Map.of("alert", "Always", "expr", "vector(1)"));
        AlertNode elm = nodes.open("elm");
        nodes.round();
        List<Alert> before = elm.alerts.acknowledge(List.of(), "known");
        nodes.kill("elm");

        AlertNode again = nodes.open("elm");
        nodes.round();
        assertThat(again.alerts.active()).hasSize(1).isEqualTo(before);
        assertThat(nodes.sent).hasSize(1);
    }

    @Test
    void a_full_disk_stops_no_alert_and_the_states_are_written_afterwards() throws Exception {
        addRule("network", Map.of("alert", "Always", "expr", "vector(1)"));
        nodes.diskFull = true;
        AlertNode elm = nodes.open("elm");
        nodes.round();
        assertThat(nodes.sent).hasSize(1);
        assertThat(AlertHealth.look(elm, nodes.rules()).problems()).hasSize(1);
        assertThatThrownBy(() -> elm.alerts.silence(ELM, Duration.ofHours(1), ""))
                .hasMessageContaining("cannot store it: The disk is full.");

        nodes.diskFull = false;
        nodes.round();
        assertThat(AlertHealth.look(elm, nodes.rules()).problems()).isEmpty();
        nodes.kill("elm");
        AlertNode again = nodes.open("elm");
        assertThat(again.alerts.active()).hasSize(1);
        assertThat(again.alerts.silences()).hasSize(1);
    }

    @Test
    void reads_and_writes_the_records_of_earlier_releases() throws Exception {
        byte[] silence = HexFormat.of().parseHex("""
                0a2408011220dbcb00c8f858b89f299a768d52e8e09ff83fbdcd3cdcaec676d7ce92b2dfd6a712122f6d7963656c6975\
                6d2f616c657274732f311a7f0a550a1473696c656e63652f646532336233663631656337123d0a34313244334b6f6f57\
                51634c7a5473396b33396a447a39765767585848594d4b566f74376252594c784b4d4e57766b315238334761108098db\
                e695671080c2c5bc96672a0c7b6e6f64653d22656c6d227d3080d292ea9567408098dbe695674a036f6c642a407575ee\
                b56b678d5037c6b584cd14a7e7be21bc99f6a6340269806c86e7d5268f79f52934e6b68e38ab4ab98f098e14e7024b93\
                00fb66b037ccebfea051b50200""");
        try (var stores = TestStores.in(temp.resolve("elm"), "telemetry")) {
            // The invalid record makes the node write all records again.
            stores.stores().log("alerts", Log.Options.DEFAULT).append(List.of(silence, new byte[] {-1}));
        }

        assertThat(nodes.open("elm").alerts.silences())
                .extracting(Silence::comment)
                .containsExactly("old");
        nodes.round();
        nodes.kill("elm");

        try (var stores = TestStores.in(temp.resolve("elm"), "telemetry")) {
            Log log = stores.stores().log("alerts", Log.Options.DEFAULT);
            assertThat(log.first()).isGreaterThan(2);
            assertThat(log.records()).contains(silence);
        }
    }

    @Test
    void a_damaged_record_costs_no_other() throws Exception {
        AlertNode elm = nodes.open("elm");
        for (String comment : List.of("first", "second", "third")) {
            elm.alerts.silence(ELM, Duration.ofHours(1), comment);
        }
        nodes.kill("elm");
        try (Stream<Path> files = Files.walk(temp)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                Files.writeString(file, content.replace("second", "sekond"), StandardCharsets.ISO_8859_1);
            }
        }

        AlertNode again = nodes.open("elm");
        again.alerts.silence(ELM, Duration.ofHours(1), "fourth");
        nodes.kill("elm");
        assertThat(nodes.open("elm").alerts.silences())
                .extracting(Silence::comment)
                .containsExactlyInAnyOrder("first", "third", "fourth");
    }

    @Test
    void a_member_without_standard_access_publishes_only_the_alerts_of_its_node() throws Exception {
        addRule("node", Map.of("alert", "Here", "expr", "vector(1)"));
        nodes.certify("guest", Access.READ_ONLY, false);
        AlertNode guest = nodes.open("guest");
        AlertNode elm = nodes.open("elm");
        nodes.round();

        await().untilAsserted(() ->
                assertThat(elm.alerts.active()).extracting(Alert::evaluator).containsExactly("elm", "guest"));
        assertThat(IntStream.range(0, 20)
                        .mapToObj(group ->
                                guest.members.evaluator("test/" + group).orElseThrow()))
                .containsOnly(elm.members.self());
        assertThatThrownBy(() -> guest.alerts.silence(ELM, Duration.ofHours(1), ""))
                .hasMessageContaining("less than standard access");
    }

    @Test
    void a_revoked_member_loses_its_silences_and_receives_no_records() throws Exception {
        AlertNode oak = nodes.open("oak");
        AlertNode elm = nodes.open("elm");
        oak.alerts.silence(ELM, Duration.ofHours(1), "");
        await().until(() -> elm.alerts.silences().size() == 1);
        nodes.kill("oak");
        nodes.certify("oak", Access.STANDARD, true);
        nodes.round();
        assertThat(elm.alerts.silences()).isEmpty();

        Silence later = elm.alerts.silence(ELM, Duration.ofHours(1), "later");
        AlertNode revoked = nodes.open("oak");
        revoked.sync();
        assertThat(revoked.alerts.silences()).doesNotContain(later);
    }

    @Test
    void a_rule_drains_its_node_while_it_fires_and_never_shortens_maintenance() throws Exception {
        addRule("network", Map.of("alert", "Worn", "expr", "vector(1)", "action", "drain"));
        for (String name : List.of("ash", "oak", "elm")) {
            nodes.open(name);
        }
        nodes.round();
        nodes.round();
        assertThat(nodes.maintenance).as("the alert names no node").isEmpty();

        String onElm = "label_replace(vector(1), 'node', 'elm', '', '')";
        addRule("network", Map.of("alert", "Worn", "expr", onElm, "action", "drain"));
        // The first rule's alert counts as a second node until it has resolved.
        await().pollInterval(Duration.ofMillis(1)).until(() -> {
            nodes.round();
            return !nodes.maintenance.isEmpty();
        });
        assertThat(nodes.maintenance).containsOnlyKeys("elm");

        nodes.advance(NodeDrain.TERM.toMillis() - 60_000);
        nodes.round();
        assertThat(nodes.maintenance.get("elm"))
                .isEqualTo(Instant.ofEpochMilli(nodes.now).plus(NodeDrain.TERM));
        nodes.maintenance.put("elm", Statement.NEVER);
        nodes.round();
        assertThat(nodes.maintenance).containsEntry("elm", Statement.NEVER);
    }
}
