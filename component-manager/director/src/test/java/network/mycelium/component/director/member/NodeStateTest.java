package network.mycelium.component.director.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.component.Director.Running;
import org.junit.jupiter.api.Test;

class NodeStateTest {
    private static NodeState sent(int components, String problem) {
        List<Running> running = IntStream.range(0, components)
                .mapToObj(i -> new Running("c" + i, "1.0.0", NodeState.FAILED, problem))
                .toList();
        return NodeState.parse(NodeState.UNKNOWN.running(running).toBytes());
    }

    @Test
    void a_long_exception_reaches_other_members_whole() {
        String problem = "x".repeat(1500) + ", caused by no disk";
        assertThat(sent(2, problem).running()).extracting(Running::problem).containsExactly(problem, problem);
    }

    @Test
    void many_long_reasons_keep_their_causes_and_displace_no_component() {
        NodeState state = sent(30, "failed: " + "x".repeat(50_000) + ", caused by no disk");
        assertThat(state.leftOut()).isZero();
        assertThat(state.running())
                .hasSize(30)
                .allSatisfy(one -> assertThat(one.problem())
                        .startsWith("failed: ")
                        .contains("…")
                        .endsWith("caused by no disk"));
    }

    @Test
    void the_reason_of_an_instance_arrives_with_its_cause() {
        String reason = "cannot be started: runc run failed: " + "unable to start, ".repeat(30) + "no such file";
        var failed = new Running("containers/db", "0.0.0.ab", NodeState.FAILED, reason);
        NodeState state = NodeState.UNKNOWN.running(List.of(failed));
        assertThat(NodeState.parse(state.toBytes()).running()).containsExactly(failed);

        List<Running> hundred = IntStream.range(0, 100)
                .mapToObj(n -> new Running("containers/db" + n, "0.0.0.ab", NodeState.FAILED, reason))
                .toList();
        assertThat(NodeState.parse(state.running(hundred).toBytes()).running())
                .hasSize(100)
                .allMatch(one -> one.problem().endsWith("no such file"));
    }

    @Test
    void an_empty_listing_differs_from_none() {
        assertThat(NodeState.parse(NodeState.UNKNOWN.toBytes()).listed()).isEmpty();
        for (Set<String> listed : List.of(Set.<String>of(), Set.of("containers", "other"))) {
            byte[] report = NodeState.UNKNOWN.withListed(listed).toBytes();
            assertThat(NodeState.parse(report).listed()).contains(listed);
        }
    }

    @Test
    void a_component_that_is_being_loaded_is_starting_and_earlier_versions_read_it_as_missing() {
        var loading = new Running("tuner", "", NodeState.STARTING, "it loads");
        byte[] report = Members.heard(1, 0, loading).state().toBytes();

        assertThat(NodeState.parse(report).running()).containsExactly(loading);
        assertThat(NodeState.parse(report).problem()).isEmpty();
        assertThat(new String(report, StandardCharsets.ISO_8859_1))
                .contains(NodeState.MISSING)
                .doesNotContain(NodeState.STARTING);
    }
}
