package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Resources;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Director.Ignored;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.Director.Running;
import network.mycelium.component.Roles.Decision;
import network.mycelium.component.Roles.Role;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NetworkRoles;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.statement.DirectiveCodec;
import network.mycelium.component.director.statement.Policy;
import network.mycelium.identity.Statement;
import network.mycelium.node.command.Access;
import network.mycelium.wire.ProtoWriter;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A whole director, of a node that hears whatever the test says.
@Tag("slow")
class NetworkDirectorTest {
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    Path home;

    private FakeNetwork network;
    private NetworkDirector director;

    @BeforeEach
    void begin() {
        network = new FakeNetwork(home, 1);
        network.manager.offer("weather", "1.0.0", "2.0.0");
        director = network.director();
        director.start();
    }

    @AfterEach
    void end() throws Exception {
        director.deactivate();
    }

    private static Directive directive(String versions, Rollout rollout) {
        Directive asked = Members.directive("weather", versions, Directive.ALL, 0, rollout);
        return new Directive(
                asked.component(),
                asked.versions(),
                asked.selector(),
                asked.count(),
                0,
                asked.rollout(),
                Instant.now().plusSeconds(3600),
                0,
                Instant.EPOCH,
                List.of());
    }

    private static void soon(ThrowingRunnable check) {
        await().atMost(SOON).untilAsserted(check);
    }

    private void loads(String... loaded) {
        soon(() -> assertThat(network.manager.components())
                .extracting(c -> c.name() + " " + c.version())
                .containsExactly(loaded));
    }

    @Test
    void statements_that_make_no_sense_are_told_and_stop_no_other() throws Exception {
        network.say("directive", "tuner", new ProtoWriter().text(1, "[1").toBytes());
        network.say("role", "keeper", new ProtoWriter().text(1, "a b c").toBytes());
        network.say("task", "forecast", new ProtoWriter().text(1, "x@[").toBytes());
        network.say("member-roles", network.self.toString(), new byte[] {(byte) 0xff});
        network.say(
                "policy",
                "tuner",
                new ProtoWriter()
                        .varint(1, 1)
                        .message(2, new ProtoWriter().text(1, "x"))
                        .toBytes());
        director.direct(directive("1.0.0", null), false);
        loads("weather 1.0.0");
        assertThat(director.ignored())
                .extracting(Ignored::kind)
                .containsExactlyInAnyOrder("directive", "role", "task", "member-roles", "policy");
        assertThat(director.directives()).extracting(Directive::component).containsExactly("weather");
    }

    @Test
    void a_change_begins_anew_if_somebody_changed_the_same_meanwhile() throws Exception {
        director.direct(directive("1.0.0", null), false);
        List<String> seen = new ArrayList<>();
        Directive signed = director.change(
                "weather",
                now -> {
                    seen.add(now.orElseThrow().versions());
                    if (seen.size() == 1) {
                        director.direct(directive("2.0.0", null), false);
                    }
                    return now.get().set(Map.of("quota", "5"));
                },
                false);
        assertThat(seen).containsExactly("1.0.0", "2.0.0");
        assertThat(signed.versions()).isEqualTo("2.0.0");
        assertThat(director.directives()).containsExactly(signed);

        Directive first = directive("1.0.0", null);
        assertThatThrownBy(() -> director.replace(Optional.empty(), first, false))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.isOutdated()).isTrue());
        director.withdraw(signed);
        assertThat(director.replace(Optional.empty(), first, false).versions()).isEqualTo("1.0.0");
        assertThatThrownBy(() -> director.withdraw(signed)).hasMessageContaining("changed meanwhile");
    }

    /// Two operators' nodes sign the same number, and all take that of the other one.
    @Test
    void a_change_begins_anew_if_another_node_signed_in_the_same_moment() throws Exception {
        director.direct(directive("1.0.0", null), false);
        network.members.put(Members.peer(2), Members.member(2, Access.FULL, List.of(), Map.of()));
        network.hear(2, new byte[0]);
        byte[] others = DirectiveCodec.body(directive("2.0.0", null));
        network.spread().listen(said -> {
            if (said.sequence() == 2) {
                network.statements.put(
                        "directive/weather",
                        new Statement(
                                said.kind(), said.key(), 2, said.issued(), said.expires(), others, said.signers()));
            }
        });
        Directive signed = director.change("weather", now -> now.orElseThrow().set(Map.of("quota", "5")), false);
        assertThat(signed.sequence()).isEqualTo(3);
        assertThat(signed.versions()).isEqualTo("2.0.0");
    }

    private void decide(long made, Map<String, String> settings) {
        var policy = new Policy("weather", made, settings, Map.of("weather.pid/quota", "3"), "too many");
        network.say(Policy.KIND, "weather", policy.body());
    }

    private void rollBack(long made) {
        network.say(Policy.Rollback.KIND, "weather", new Policy.Rollback(made, "too few").body());
    }

    private void isSetTo(String... quotas) {
        soon(() -> assertThat(network.directed.held())
                .extracting(one -> one.settings().get("weather.pid/quota"))
                .containsExactly(quotas));
    }

    @Test
    void a_policy_goes_before_what_is_directed_and_gives_way_to_the_plan_that_was_decided_with_it() throws Exception {
        director.direct(directive("1.0.0", null).set(Map.of("quota", "20")), false);
        isSetTo("20");
        decide(5, Map.of("weather.pid/quota", "9"));
        isSetTo("9", "20");
        rollBack(4);
        director.direct(directive("1.0.0", null).set(Map.of("quota", "21")), false);
        isSetTo("9", "21");
        rollBack(5);
        isSetTo("3", "21");
        decide(6, Map.of("weather.pid/quota", "8"));
        isSetTo("8", "21");
        decide(7, Map.of());
        isSetTo("21");
    }

    @Test
    void a_report_that_makes_no_sense_is_told_and_stops_nothing() throws Exception {
        var poison = new NodeState(
                List.of(Members.runs("weather", "x y z"), new Running("weather", "1", NodeState.HALTED, "")),
                Optional.empty(),
                Set.of(),
                Map.of(),
                Resources.NONE);
        network.hear(2, poison.toBytes());
        network.hear(3, new byte[] {(byte) 0xff});
        director.direct(directive("1.0.0", null), false);
        loads("weather 1.0.0");
        director.direct(directive("2.0.0", new Rollout("1.0.0", 3, 100, 0, 2, false, List.of())), false);
        loads("weather 2.0.0");
        assertThat(director.ignored())
                .extracting(Ignored::kind)
                .containsOnly("report")
                .hasSize(2);
    }

    @Test
    void what_does_nothing_is_refused_and_nothing_is_signed_unless_it_is_forced() throws Exception {
        assertThatThrownBy(() -> director.direct(directive("[1", null), true))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("[1");
        assertThatThrownBy(() -> director.direct(directive("3.0.0", null), false))
                .hasMessageContaining("there are: 1.0.0, 2.0.0")
                .hasMessageContaining("--force");
        assertThat(network.statements).isEmpty();
        director.direct(directive("3.0.0", null), true);
        assertThat(director.directives()).hasSize(1);
        soon(() -> assertThat(network.told().running())
                .anyMatch(
                        r -> r.state().equals(NodeState.MISSING) && r.problem().contains("no index lists")));
    }

    @Test
    void what_is_taken_back_is_unloaded() throws Exception {
        director.direct(directive("1.0.0", null), false);
        loads("weather 1.0.0");
        director.withdraw("weather");
        loads();
        assertThat(director.directives()).isEmpty();
        assertThatThrownBy(() -> director.withdraw("weather"))
                .hasMessage("Nothing is directed about weather; the network has no directives.");
    }

    @Test
    void a_roll_out_names_those_who_are_there_in_its_order() throws Exception {
        network.hear(
                2,
                new NodeState(
                                List.of(Members.runs("weather", "1.0.0")),
                                Optional.empty(),
                                Set.of(),
                                Map.of(),
                                Resources.NONE)
                        .toBytes());
        Directive signed =
                director.direct(directive("2.0.0", new Rollout("1.0.0", 1, 50, 1, 0, false, List.of())), false);
        assertThat(signed.rollout().orElseThrow().order()).containsExactlyInAnyOrderElementsOf(Members.ids(1, 2));
    }

    @Test
    void a_version_that_failed_here_is_rejected_after_a_restart_too() throws Exception {
        director.direct(directive("1.0.0", null), false);
        loads("weather 1.0.0");
        network.manager.broken.add("weather 2.0.0");
        director.direct(directive("2.0.0", new Rollout("1.0.0", 1, 50, 1, 0, false, List.of())), false);
        soon(() -> assertThat(network.told().running()).anyMatch(r -> r.state().equals(NodeState.REJECTED)));
        director.deactivate();
        network.manager.broken.clear();
        director = network.director();
        director.start();
        soon(() -> assertThat(director.course(director.directives().getFirst())).startsWith("rejected: "));
        loads("weather 1.0.0");
        soon(() -> assertThat(network.told().running()).anyMatch(r -> r.state().equals(NodeState.REJECTED)));
    }

    @Test
    void a_role_is_loaded_in_its_own_name_and_says_why_it_is_not_taken() throws Exception {
        var roles = new NetworkRoles(network.identity(), network.spread(), network.presence());
        roles.define(new Role("keeper", List.of("weather@1.0.0"), Optional.empty()));
        roles.define(new Role("ghost", List.of("nothing"), Optional.empty()));
        roles.decide(network.self.toString(), "keeper", Decision.PROMOTE);
        roles.decide(network.self.toString(), "ghost", Decision.PROMOTE);
        soon(() -> assertThat(network.manager.loaded).containsEntry("weather 1.0.0", List.of("network role keeper")));
        soon(() ->
                assertThat(roles.of(network.self.toString())).contains("keeper").doesNotContain("ghost"));
        soon(() -> assertThat(director.nodes().getFirst().untaken())
                .containsEntry("ghost", "nothing does not run here: no index lists nothing"));
        director.direct(directive("2.0.0", null), false);
        director.direct(
                new Directive(
                        "weather",
                        "",
                        Directive.Selector.EVERY,
                        0,
                        0,
                        Optional.empty(),
                        Instant.now().plusSeconds(60),
                        0,
                        Instant.EPOCH,
                        List.of()),
                false);
        soon(() -> assertThat(director.nodes().getFirst().untaken())
                .containsEntry("keeper", "a directive says that weather does not run here"));
    }

    @Test
    void roles_of_others_are_theirs_by_certificate_decision_and_what_they_say() throws Exception {
        var roles = new NetworkRoles(network.identity(), network.spread(), network.presence());
        roles.define(new Role("keeper", List.of("weather"), Optional.empty()));
        roles.decide(Members.id(2), "keeper", Decision.PROMOTE);
        var silent = new NodeState(List.of(), Optional.empty(), Set.of(), Map.of(), Resources.NONE);
        network.hear(2, silent.toBytes());
        roles.decide(Members.id(2), "keeper", Decision.PROMOTE);
        assertThat(roles.of(Members.id(2))).containsExactly("hypha");
        var claims = new NodeState(List.of(), Optional.empty(), Set.of("keeper", "king"), Map.of(), Resources.NONE);
        network.hear(2, claims.toBytes());
        assertThat(roles.of(Members.id(2))).containsExactlyInAnyOrder("hypha", "keeper");
        roles.decide(Members.id(2), "hypha", Decision.DEMOTE);
        assertThat(roles.of(Members.id(2))).containsExactly("keeper");
        assertThat(roles.of(Members.id(77))).isEmpty();
        assertThatThrownBy(() -> roles.define(new Role("bad", List.of("x@["), Optional.empty())))
                .isInstanceOf(RefusedException.class);
    }

    private static Directive set(String key, String value) {
        return directive("1.0.0", null).set(Map.of(key, value));
    }

    @Test
    void settings_hold_before_the_component_loads_and_go_after_it() throws Exception {
        Directive signed = director.direct(set("quota", "10GB"), false);
        assertThat(signed.settings()).isEqualTo(Map.of("weather.pid/quota", "10GB"));
        loads("weather 1.0.0");
        var held = new Terms("weather", Map.of("weather.pid/quota", "10GB"), false);
        assertThat(network.directed.history).containsExactly(List.of(held));
        director.direct(set("weather.pid/quota", "20GB"), false);
        var changed = new Terms("weather", Map.of("weather.pid/quota", "20GB"), false);
        soon(() -> assertThat(network.directed.held()).containsExactly(changed));
        network.directed.problems.put("weather", List.of("quota takes text"));
        director.direct(directive("1.0.0", null), false);
        soon(() -> assertThat(network.directed.held()).isEmpty());
        soon(() -> assertThat(network.told().running())
                .anyMatch(r -> r.problem().equals("not set as directed: quota takes text")));
        director.direct(set("quota", "10GB"), false);
        soon(() -> assertThat(network.directed.held()).containsExactly(held));
        director.withdraw("weather");
        loads();
        soon(() -> assertThat(network.directed.held()).isEmpty());
    }

    @Test
    void settings_that_are_wrong_are_refused_before_anything_is_signed() throws Exception {
        assertThatThrownBy(() -> director.direct(set("quoat", "1"), true)).hasMessageContaining("no setting quoat");
        assertThatThrownBy(() -> director.direct(set("token", "1"), true)).hasMessageContaining("looks secret");
        network.directed.unavailable = true;
        assertThatThrownBy(() -> director.direct(set("quota", "1"), true)).hasMessageContaining("Write PID/KEY=VALUE");
        assertThat(network.statements).isEmpty();
        assertThat(director.direct(set("other.pid/quota", "1"), true).settings())
                .containsKey("other.pid/quota");
    }

    private static Directive once(Directive asked) {
        return new Directive(
                asked.component(),
                asked.versions(),
                asked.selector(),
                1,
                asked.priority(),
                asked.rollout(),
                asked.expires(),
                asked.sequence(),
                asked.issued(),
                asked.signers(),
                asked.settings(),
                Directive.Once.FENCED);
    }

    @Test
    void what_runs_once_is_known_as_such_on_each_node_until_it_leaves_the_network() throws Exception {
        Path genesis = home.resolve("state/network/genesis");
        Files.createDirectories(genesis.getParent());
        Files.createFile(genesis);
        network.fencing.heldElsewhere = true;
        director.direct(once(directive("1.0.0", null)), false);
        var known = new Terms("weather", Map.of(), true);
        soon(() -> assertThat(network.directed.held()).containsExactly(known));
        soon(() -> assertThat(network.directed.halted()).containsKey("weather"));
        director.maintain(Optional.of(Instant.now().plusSeconds(60)));
        director.deactivate();
        assertThat(network.directed.held()).as("it ends, and starts again").containsExactly(known);

        director = network.director();
        director.start();
        Files.delete(genesis);
        director.deactivate();
        assertThat(network.directed.held()).isEmpty();
        assertThat(network.directed.halted()).isEmpty();
    }
}
