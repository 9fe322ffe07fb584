package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.UpdateOrder;
import network.mycelium.component.director.Assignment.Mode;
import network.mycelium.component.director.statement.DirectedSettings;
import network.mycelium.component.director.statement.DirectiveCodec;
import network.mycelium.identity.Statement;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Settings of directives, and that something runs once, as they travel and as they hold on a node.
class DirectedSettingsTest {
    private static Directive directive(Map<String, String> settings, int count, Once once, Rollout rollout) {
        return new Directive(
                "ipfs",
                rollout == null ? "" : "2.0.0",
                Selector.EVERY,
                count,
                0,
                Optional.ofNullable(rollout),
                Instant.ofEpochMilli(1_000_000),
                4,
                Instant.ofEpochMilli(1_000),
                List.of(),
                settings,
                once);
    }

    private static Directive set(Map<String, String> settings) {
        return directive(settings, Directive.ALL, Once.NO, null);
    }

    private static Directive read(byte[] body) {
        return DirectiveCodec.directive(new Statement(
                        "directive",
                        "ipfs",
                        4,
                        Instant.ofEpochMilli(1_000),
                        Instant.ofEpochMilli(1_000_000),
                        body,
                        List.of()))
                .orElseThrow();
    }

    @Test
    void settings_and_once_come_through_the_wire() {
        Directive whole = directive(Map.of("ipfs.store/quota", "10GB", "x~main/hosts", "a, b=c"), 1, Once.FENCED, null);
        assertThat(read(DirectiveCodec.body(whole))).isEqualTo(whole);
        Directive bare = directive(Map.of(), 1, Once.UNFENCED, null);
        assertThat(read(DirectiveCodec.body(bare))).isEqualTo(bare);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quota",
                "/quota",
                "ipfs/",
                "ipfs/a/b",
                "../x/quota",
                "ipfs/quo ta",
                "ipfs/service.pid",
                "ipfs/component.name",
                "ipfs/password",
                "ipfs/api.key",
                "ipfs/.hidden",
                "ipfs/s3-Secret-of"
            })
    void what_is_no_setting_or_a_secret_is_refused(String key) {
        assertThatThrownBy(() -> DirectiveCodec.body(set(Map.of(key, "x"))))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_secret_is_refused_with_what_to_do_before_its_pid_is_known() {
        assertThatThrownBy(() -> DirectiveCodec.checkUnqualified(set(Map.of("password", "x"))))
                .hasMessageContaining("looks secret")
                .hasMessageContaining("node config");
    }

    @Test
    void number_length_and_bytes_are_bounded() {
        Map<String, String> many = new TreeMap<>();
        for (int i = 0; i < DirectedSettings.MAX_SETTINGS; i++) {
            many.put("ipfs/k" + i, "v");
        }
        assertThat(read(DirectiveCodec.body(set(many))).settings()).hasSize(64);
        many.put("ipfs/more", "v");
        assertThatThrownBy(() -> DirectiveCodec.body(set(many))).hasMessageContaining("at most 64 settings, not 65");
        assertThatThrownBy(() -> DirectiveCodec.body(set(Map.of("ipfs/k", "v".repeat(1025)))))
                .hasMessageContaining("1024 characters");
        Map<String, String> big = new TreeMap<>();
        for (int i = 0; i < 17; i++) {
            big.put("ipfs/k" + i, "v".repeat(1024));
        }
        assertThatThrownBy(() -> DirectiveCodec.body(set(big))).hasMessageContaining("16384 bytes together");
    }

    @Test
    void a_body_with_a_setting_twice_or_an_unknown_once_is_not_followed() {
        var setting = new ProtoWriter().text(1, "ipfs/k").text(2, "v");
        assertThatThrownBy(() -> read(new ProtoWriter()
                        .message(11, setting)
                        .message(11, setting)
                        .toBytes()))
                .hasMessageContaining("set twice");
        assertThatThrownBy(
                        () -> read(new ProtoWriter().varint(2, 2).varint(12, 3).toBytes()))
                .hasMessageContaining("\"once\" of 3");
        assertThatThrownBy(() -> read(new ProtoWriter().varint(12, -1).toBytes()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void what_runs_once_is_on_one_node_and_in_no_waves() {
        for (int count : new int[] {2, Directive.ALL, Directive.ON_DEMAND}) {
            assertThatThrownBy(() -> DirectiveCodec.body(directive(Map.of(), count, Once.FENCED, null)))
                    .hasMessageContaining("runs on 1 node");
        }
        assertThat(read(DirectiveCodec.body(directive(Map.of(), 0, Once.FENCED, null)))
                        .count())
                .isZero();
        var rollout = new Rollout("1.0.0", 1, 50, 1, 0, false, List.of());
        assertThatThrownBy(() -> DirectiveCodec.body(directive(Map.of(), 1, Once.UNFENCED, rollout)))
                .hasMessageContaining("not rolled out");
    }

    private static Assignment wanted(String component, Mode mode, Once once, String... setting) {
        Map<String, String> settings = setting.length == 0 ? Map.of() : Map.of(setting[0], setting[1]);
        return new Assignment(
                component,
                "",
                mode,
                0,
                "x",
                1,
                mode == Mode.KEEP ? Optional.empty() : Optional.of(settings),
                once,
                UpdateOrder.AUTOMATIC);
    }

    @Test
    void settings_hold_while_it_is_wanted_and_what_ends_keeps_them_until_it_has() {
        var a = new Terms("a", Map.of("p/k", "1"), false);
        List<Assignment> both = List.of(wanted("a", Mode.RUN, Once.NO, "p/k", "1"), wanted("b", Mode.RUN, Once.FENCED));
        var b = new Terms("b", Map.of(), true);
        assertThat(AssignedTerms.of(both, List.of())).containsExactly(a, b);
        List<Assignment> onlyB = List.of(wanted("b", Mode.RUN, Once.FENCED));
        assertThat(AssignedTerms.during(onlyB, List.of(a, b))).containsExactly(b, a);
        assertThat(AssignedTerms.of(onlyB, List.of(b, a))).containsExactly(b);
        assertThat(AssignedTerms.of(List.of(), List.of(a, b))).isEmpty();
    }

    @Test
    void what_is_kept_is_set_as_it_was() {
        var a = new Terms("a", Map.of("p/k", "1"), true);
        List<Assignment> kept = List.of(wanted("a", Mode.KEEP, Once.NO), wanted("new", Mode.KEEP, Once.NO));
        assertThat(AssignedTerms.of(kept, List.of(a))).containsExactly(a);
        assertThat(AssignedTerms.of(
                        List.of(wanted("a", Mode.RUN, Once.NO, "p/k", "2").withSettingsKept()), List.of(a)))
                .containsExactly(new Terms("a", Map.of("p/k", "1"), false));
    }
}
