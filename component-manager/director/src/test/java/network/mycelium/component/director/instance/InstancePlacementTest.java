package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Preference;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director.Candidate;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.Offer;
import network.mycelium.node.command.Access;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Where one look places instances, and why.
class InstancePlacementTest {
    private static final Offer OFFER = new Offer(1000, 4000, Map.of("gpu", 1), false);

    /// In the zone a if its number is even, else in b.
    private static LiveMember member(int number, Offer offer, String... running) {
        var plain = Members.heard(
                Members.member(number, Access.STANDARD, List.of("hypha"), Map.of("zone", number % 2 == 0 ? "a" : "b")),
                0,
                Arrays.stream(running)
                        .map(text -> text.split(" "))
                        .map(parts -> new Running("containers/" + parts[0], "0.0.0.a", parts[1], ""))
                        .toArray(Running[]::new));
        return new LiveMember(plain.member(), plain.state().with(offer), plain.roles(), false, 0);
    }

    private static Directive shop(int count, Needs needs, Spread spread, Preference... prefer) {
        return SimulatedInstances.instance("shop", count, 0, 0, spread).of("shop", needs, spread, List.of(prefer));
    }

    private static List<String> placed(Directive directive, LiveMember... members) {
        return new InstancePlacement(List.of(directive), List.of(members)).of(directive.key());
    }

    @Test
    void who_holds_the_data_is_preferred_as_long_as_there_is_room() {
        var needs = new Needs(600, 0, Map.of());
        var data = new Preference(Members.id(2), 90);
        var some = new Preference("zone=b", 30);
        LiveMember[] free = {member(0, OFFER), member(1, OFFER), member(2, OFFER)};
        assertThat(placed(shop(1, needs, Spread.NODES, some, data), free)).containsExactly(Members.id(2));
        assertThat(placed(shop(2, needs, Spread.NODES, some, data), free))
                .containsExactly(Members.id(2), Members.id(1));
        free[2] = member(2, new Offer(500, 4000, Map.of(), false));
        assertThat(placed(shop(1, needs, Spread.NODES, some, data), free)).containsExactly(Members.id(1));
    }

    @Test
    void replicas_are_spread_over_the_values_of_a_label() {
        LiveMember[] free =
                IntStream.of(0, 2, 4, 1).mapToObj(n -> member(n, OFFER)).toArray(LiveMember[]::new);
        assertThat(placed(shop(2, Needs.NONE, new Spread("zone", 0)), free)).contains(Members.id(1));
        assertThat(placed(shop(4, Needs.NONE, new Spread("zone", 0)), free)).hasSize(4);
        assertThat(placed(shop(4, Needs.NONE, new Spread("zone", 1)), free)).hasSize(2);
    }

    @Test
    void who_cannot_run_it_or_is_pressed_comes_last_or_not_at_all() {
        LiveMember unfit = member(0, OFFER, "shop UNFIT");
        LiveMember pressed = member(1, new Offer(1000, 4000, Map.of(), true));
        assertThat(placed(shop(1, Needs.NONE, Spread.NODES), unfit, pressed, member(2, OFFER)))
                .containsExactly(Members.id(2));
        assertThat(placed(shop(1, Needs.NONE, Spread.NODES), unfit, pressed)).containsExactly(Members.id(0));
        LiveMember keeps = member(1, new Offer(1000, 4000, Map.of(), true), "shop ACTIVE");
        assertThat(placed(shop(1, Needs.NONE, Spread.NODES), keeps, member(2, OFFER)))
                .containsExactly(Members.id(1));
    }

    @Test
    void each_member_says_what_excludes_it_with_both_numbers() {
        List<LiveMember> all = List.of(
                member(0, OFFER, "shop ACTIVE"),
                member(1, new Offer(100, 4000, Map.of(), false)),
                member(2, new Offer(1000, 4000, Map.of(), false)),
                member(3, Offer.NONE),
                new LiveMember(
                        Members.member(4, Access.READ_ONLY, List.of(), Map.of()),
                        NodeState.UNKNOWN,
                        java.util.Set.of(),
                        false,
                        0));
        Directive shop = shop(2, new Needs(500, 1.5, Map.of("gpu", 1)), Spread.NODES);
        List<NodeReport> nodes = IntStream.range(0, 6)
                .mapToObj(n -> new NodeReport(
                        Members.id(n),
                        "node" + n,
                        n < 5,
                        java.util.Optional.empty(),
                        java.util.Set.of(),
                        Map.of(),
                        List.of(),
                        0))
                .toList();
        assertThat(Explanation.of(shop, List.of(), all).of(nodes))
                .extracting(Candidate::chosen, Candidate::why)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(true, "has it, and 50 % of it is reserved"),
                        org.assertj.core.groups.Tuple.tuple(false, "needs 500 MiB of memory, and 100 of 100 are free"),
                        org.assertj.core.groups.Tuple.tuple(false, "needs 1 gpu, and 0 of 0 are free"),
                        org.assertj.core.groups.Tuple.tuple(false, "its version takes no instances"),
                        org.assertj.core.groups.Tuple.tuple(false, "has read_only access, and standard is needed"),
                        org.assertj.core.groups.Tuple.tuple(false, "is unreachable"));
    }

    /// Whatever the order in which a node learned of them.
    @Test
    void all_nodes_place_a_thousand_instances_alike() {
        long seed = Seeds.first();
        var random = new Random(seed);
        List<Directive> directives = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            directives.add(SimulatedInstances.instance(
                    "s" + i, 1 + random.nextInt(3), random.nextInt(3), random.nextInt(50), Spread.NODES));
        }
        List<LiveMember> members = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            members.add(member(i, OFFER, "s%d ACTIVE".formatted(random.nextInt(1000))));
        }
        var first = new InstancePlacement(directives, members);
        Collections.shuffle(directives, random);
        Collections.shuffle(members, random);
        var second = new InstancePlacement(directives, members);
        assertThat(directives)
                .as("seed %d", seed)
                .allMatch(one -> first.of(one.key()).equals(second.of(one.key())));
    }
}
