package network.mycelium.component.director.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Charters.Charter;
import network.mycelium.identity.Charters.Operator;
import network.mycelium.identity.Charters.Proposal;
import network.mycelium.identity.Charters.Rule;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;

/// Which steps give a network to who is left of it, and in which order they are done.
class RebuildTest {
    private static final List<PeerId> PEERS = List.of(
            PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA"),
            PeerId.parse("12D3KooWHvcZH2wHJvRk1UTfN9gLakqbnFwPUK8Kj4nJFkwLqTJC"),
            PeerId.parse("12D3KooWAuDhbpZXXvdjynM5yuTvLH6nEFTSTzwJRyQBAkjSmSkA"),
            PeerId.parse("12D3KooWPb6KY3nFZHaarxaeuAc62J5fDFAvY1gXpHUJfN7Ptirv"));

    private final List<String> done = new ArrayList<>();
    private int missing;

    private static Member member(int i) {
        return new Member(
                PEERS.get(i),
                "node" + i,
                Access.STANDARD,
                List.of(),
                Map.of(),
                PEERS.getFirst(),
                Instant.EPOCH,
                Instant.MAX,
                false,
                List.of());
    }

    private static Charter charter(List<Integer> operators, List<Rule> rules, List<PeerId> validators) {
        return new Charter(
                1,
                "0123456789abcdef",
                0,
                Instant.EPOCH,
                operators.stream()
                        .map(i -> new Operator("node" + i, PEERS.get(i), 0))
                        .toList(),
                List.of(),
                2,
                rules,
                validators,
                List.of(),
                0);
    }

    private List<Rebuild.Step> steps(Charter charter, int self, int... lost) {
        var identity = Fakes.of(
                NetworkIdentity.class,
                Map.of(
                        "alone", Fakes.doing(a -> done.add("alone")),
                        "member", a -> Optional.of(member(PEERS.indexOf(a.getFirst()))),
                        "revoke", Fakes.doing(a -> done.add("revoke " + PEERS.indexOf(a.getFirst())))));
        var charters = Fakes.of(Charters.class, Map.of("present", a -> charter, "propose", a -> {
            done.add(a.getFirst().getClass().getSimpleName() + " by " + a.get(1));
            return new Proposal(charter, List.of(), missing);
        }));
        List<Member> gone = new ArrayList<>();
        for (int i : lost) {
            gone.add(member(i));
        }
        return new Rebuild(identity, charters, PEERS.get(self), gone, List.of("code")).steps(true);
    }

    private void run(List<Rebuild.Step> steps) throws Exception {
        for (Rebuild.Step step : steps) {
            step.work().run();
        }
    }

    @Test
    void an_operator_who_is_left_takes_the_others_out() throws Exception {
        run(steps(charter(List.of(0), List.of(new Rule("*", 1, false)), List.of()), 0, 1, 2));
        assertThat(done).containsExactly("alone", "revoke 1", "revoke 2");
    }

    @Test
    void a_member_becomes_operator_in_place_of_the_lost_ones_by_recovery_codes() throws Exception {
        run(steps(charter(List.of(0), List.of(), List.of()), 1, 0, 2));
        assertThat(done).containsExactly("alone", "Add by [code]", "Remove by [code]", "revoke 2");
    }

    @Test
    void what_a_quorum_decided_that_is_lost_operators_decide_again() throws Exception {
        Charter charter = charter(List.of(0), List.of(new Rule("fence", 0, false), new Rule("*", 1, false)), PEERS);
        run(steps(charter, 0, 1));
        assertThat(done).as("three of four validators are left").containsExactly("alone", "revoke 1");
        done.clear();
        List<Rebuild.Step> steps = steps(charter, 0, 1, 2);
        assertThat(steps)
                .extracting(Rebuild.Step::what)
                .anyMatch(what -> what.contains("fence to the operators: of 4 validators, 2"));
        run(steps);
        assertThat(done).containsExactly("alone", "Decide by [code]", "revoke 1", "revoke 2");
    }

    @Test
    void without_enough_signatures_it_says_what_to_do_and_takes_nobody_out() {
        missing = 1;
        assertThatThrownBy(() -> run(steps(charter(List.of(0), List.of(), List.of()), 1, 0, 2)))
                .hasMessageContaining("needs more signatures (1)")
                .hasMessageContaining("--code FILE");
        assertThat(done).containsExactly("alone", "Add by [code]");
    }
}
