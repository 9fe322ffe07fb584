package network.mycelium.telemetry.provider.alert;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.component.DesiredKind;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.node.TestCommands;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.UsageException;
import network.mycelium.telemetry.core.alert.RuleFileCodec;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertCommandsTest {
    private static final String RULES = """
            groups:
              - name: rooms
                rules:
                  - alert: Hot
                    expr: heat > 80
                    labels:
                      severity: critical
                    annotations:
                      summary: "{{ $labels.room }} has {{ $value }} °C"
                  - alert: Warm
                    expr: heat > 50
                    for: 1h
            """;

    @TempDir
    Path temp;

    private TestNodes nodes;
    private AlertNode elm;

    @BeforeEach
    void open() throws IOException {
        nodes = new TestNodes(temp);
        elm = nodes.open("elm");
    }

    @AfterEach
    void close() throws Exception {
        nodes.close();
    }

    private TestCommands.Answer run(String... words) {
        CommandGroup group = words[0].equals("rules")
                ? new RuleCommands(elm, nodes::rules, () -> nodes.files, new FileDocumentReader())
                : new AlertCommands(elm, nodes::rules);
        return new TestCommands(group)
                .run(Stream.concat(Stream.of("alert"), Stream.of(words)).toArray(String[]::new));
    }

    private TestCommands.Answer add(byte[] content) throws IOException {
        return run(
                "rules", "add", Files.write(temp.resolve("house.yml"), content).toString());
    }

    private void measure(String room, double value) {
        nodes.series.append(List.of(new Sample(Labels.of("__name__", "heat", "room", room), nodes.now, value)));
        nodes.round();
    }

    private void fire() throws IOException {
        assertThat(add(RULES.getBytes(UTF_8)).out()).isEqualTo("Added house with 2 rules. Signed.\n");
        measure("attic", 90);
    }

    @Test
    void it_lists_explains_acknowledges_and_remembers_an_alert() throws IOException {
        assertThat(run("list").out()).isEqualTo("No alerts.\n");
        fire();
        nodes.channels.add(AlertSimulation.channel("boss", Duration.ofMinutes(30)));
        nodes.advance(180_000);

        assertThat(run("list").out()).isEqualTo("""
                ALERT  NODE  SEVERITY  SINCE  DETAIL
                Hot    elm   critical  3m     attic has 90 °C
                """);
        assertThat(run("list", "Warm", "--pending").out()).contains("value 90 [pending]");
        assertThat(run("list", "--match", "room=~cel.*", "--json").out()).isEqualTo("[]\n");
        assertThat(new JSONArray(run("list", "--json").out()).getJSONObject(0).toMap())
                .containsEntry("state", "firing")
                .containsEntry("evaluator", "elm")
                .containsEntry("since", "2026-03-02T12:00:10Z");
        assertThat(run("why", "Hot").out())
                .contains("heat: 1 series", "ops: sent 3m ago; repeats in 4h", "boss: not sent; escalates in 27m");
        assertThat(run("why", "SensorSilent").out()).contains("mycelium_sensor_silent: 0 series", "No alert");

        assertThat(run("ack", "Hot", "--node", "oak").err()).startsWith("No firing alert matches");
        assertThat(run("ack", "Hott").err()).contains("Did you mean");
        assertThat(run("ack", "Hot", "--node", "elm").exit()).isZero();
        assertThat(run("list").out()).contains("[acknowledged]");

        measure("attic", 20);
        assertThat(run("history").out()).containsPattern("Hot +elm +critical +0s ago +3m +attic");
    }

    @Test
    void it_creates_lists_and_ends_a_silence() throws IOException {
        fire();
        assertThat(run("silence").err()).startsWith("Name the alerts");
        assertThat(run("silence", "--match", "room=~.*").exit()).isEqualTo(UsageException.EXIT);
        assertThat(run("silence", "--match", "room=~(").err()).startsWith("Invalid --match");

        String id =
                new JSONObject(run("silence", "Hot", "--for", "4h", "--json").out()).getString("id");
        assertThat(run("silences").out()).contains(id, "{alertname=\"Hot\"}", "in 4h");
        assertThat(run("list").out()).contains("[silenced]");
        assertThat(run("silence", "--remove", id).exit()).isZero();
        assertThat(run("silence", "--remove", id).err()).startsWith("There is no silence");
    }

    @Test
    void labels_stay_text() throws IOException {
        String room = "\033[2J\"\\{{ $value }}\n<b>";
        add(RULES.getBytes(UTF_8));
        measure(room, 90);

        assertThat(run("list").out() + run("why", "Hot").out())
                .doesNotContain("\033")
                .contains("{{ $value }}");
        run("silence", "--match", "room=" + JSONObject.quote(room));
        assertThat(elm.alerts.active())
                .hasSize(2)
                .allMatch(alert -> alert.silences().size() == 1);
    }

    @Test
    void a_file_means_the_same_however_it_was_saved_and_as_it_is_shown() throws IOException {
        add(RULES.getBytes(UTF_8));
        String shown = run("rules", "show", "house").out();
        String windows = "\uFEFF" + RULES.replace("\n", "\r\n");
        for (byte[] variant : List.of(
                windows.getBytes(UTF_8),
                windows.getBytes(StandardCharsets.UTF_16LE),
                windows.getBytes(StandardCharsets.UTF_16BE),
                shown.getBytes(UTF_8))) {
            assertThat(add(variant).out()).startsWith("Replaced house with 2 rules.");
            assertThat(run("rules", "show", "house").out()).isEqualTo(shown).contains("°C");
        }
        assertThat(add(run("rules", "show", "builtin").out().getBytes(UTF_8)).out())
                .startsWith("Replaced house with 12 rules.");
    }

    @Test
    void a_bad_file_is_refused_with_its_line_and_the_old_rules_stay() throws IOException {
        fire();
        Map<String, String> places = Map.of(
                RULES.replace("heat > 50", "heat >"),
                "line 11, groups[0].rules[1].expr",
                RULES.replace("for: 1h", "four: 1h"),
                "line 12, groups[0].rules[1].four: unknown field",
                RULES.replace("for: 1h", "for: 5"),
                "line 12",
                RULES.replace("        expr: heat > 50\n", ""),
                "line 10",
                RULES.replace("critical", "critical: yes"),
                "line 7",
                RULES.replace("critical", "!env LEVEL"),
                "line 7: the tag",
                RULES + "  - name: rooms\n",
                "line 13",
                "",
                "line 1: expected a mapping");
        for (Map.Entry<String, String> bad : places.entrySet()) {
            assertThat(add(bad.getKey().getBytes(UTF_8)).err()).contains("house.yml", bad.getValue());
        }
        assertThat(add(new byte[RuleFileCodec.MAX_TEXT + 1]).exit()).isOne();
        assertThat(run("rules", "list").out()).containsPattern("house +rooms +2 +1 +elm");
    }

    @Test
    void an_unsupported_template_is_a_warning_with_its_line() throws IOException {
        String text = RULES.replace("{{ $value }}", "{{ query `up` }}");
        assertThat(add(text.getBytes(UTF_8)).out())
                .contains("house.yml line 9: the template {{ query `up` }}", "Added");
    }

    @Test
    void a_file_replaces_and_disables_built_in_rules_until_it_is_removed() throws IOException {
        add((RULES.replace("Warm", "MemberDown") + "disable: [ClockOffset]\n").getBytes(UTF_8));
        assertThat(run("why", "MemberDown").out()).contains("house/rooms").doesNotContain("builtin");
        assertThat(run("why", "ClockOffset").err()).startsWith("There is no rule");

        assertThat(run("rules", "remove", "builtin").exit()).isOne();
        assertThat(run("rules", "remove", "house").exit()).isZero();
        assertThat(run("rules", "remove", "house").err()).startsWith("There is no rule file");
        assertThat(run("why", "ClockOffset").out()).contains("builtin/host");
    }

    @Test
    void applying_the_exported_rules_changes_nothing() throws IOException {
        fire();
        DesiredKind.Change change =
                nodes.files.change("house", nodes.files.present().get("house"));
        assertThat(change.after()).isPresent().isEqualTo(change.before());
    }

    @Test
    void prometheus_clients_get_rules_and_alerts() throws IOException {
        fire();
        var api = new PrometheusAlerts(elm, nodes::rules);
        var rules = new JSONObject(Json.write(api.rules(name -> name.equals("file[]") ? List.of("house") : List.of())));

        assertThat(rules.getJSONArray("groups")).hasSize(1);
        assertThat(rules.query("/groups/0/rules/0/state")).isEqualTo("firing");
        assertThat(rules.query("/groups/0/rules/1/alerts/0/state")).isEqualTo("pending");
        assertThat(new JSONObject(Json.write(api.alerts())).query("/alerts/0/labels/room"))
                .isEqualTo("attic");
        assertThatThrownBy(() -> api.rules(_ -> List.of("other"))).hasMessageContaining("type");
    }
}
