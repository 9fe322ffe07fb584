package network.mycelium.identity.core.store;

import static network.mycelium.identity.core.World.ALICE;
import static network.mycelium.identity.core.World.BOB;
import static network.mycelium.identity.core.World.CAROL;
import static network.mycelium.identity.core.World.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.identity.core.Stubs;
import network.mycelium.identity.core.World;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Rule;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.signer.NextCharter;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A charter takes effect before the lists of its roots arrive, since no node takes a list that no charter names.
class MissingListTest {
    private static final int MANY = 3 * Limits.PROPOSALS;

    private final World world = new World(Stubs.genesis(2, 1, List.of(ALICE, BOB), List.of()));

    static Stream<Named<UnaryOperator<NextCharter>>> changes() {
        return Stream.of(
                Named.of("a further operator", next -> next.add("carol", CAROL).rule(new Rule("*", 2, false))),
                Named.of("a stricter rule", next -> next.rule(new Rule("directive", 2, false))),
                Named.of("a quorum", next -> next.validators(validators()).rule(new Rule("directive", 0, false))),
                Named.of("the signer's removal", next -> next.remove("op0")),
                Named.of("the signer's new key", next -> next.replace("op0", CAROL)),
                Named.of("closing the past", NextCharter::close));
    }

    private static List<Key> validators() {
        return Stream.of("a", "b", "c", "d").map(Stubs::key).toList();
    }

    @ParameterizedTest
    @MethodSource("changes")
    void every_listed_statement_stays_in_effect_also_after_a_restart(UnaryOperator<NextCharter> change) {
        List<StatementDocument> all = IntStream.range(0, MANY)
                .mapToObj(i -> world.directive("d" + i, 1, i))
                .toList();
        all.forEach(statement -> world.say(statement, ALICE));

        world.amend(change.andThen(MissingListTest::keepingAll)::apply, ALICE, BOB, CAROL);

        var restarted = new DocumentStore(world.genesis, Stubs.CHECK);
        world.said.forEach(item -> restarted.offer(item, Sender.DISK, NOW));
        for (DocumentStore store : List.of(world.store, restarted, world.other())) {
            assertThat(store.tip().version()).isEqualTo(1);
            assertThat(all).allMatch(statement -> World.holds(store, statement));
        }
    }

    private static NextCharter keepingAll(NextCharter next) {
        Set<Hash> falling =
                next.falling().stream().map(held -> held.document().hash()).collect(Collectors.toSet());
        return falling.isEmpty() ? next : next.standing(falling);
    }

    @Test
    void a_listed_statement_is_kept_though_a_later_one_arrives_before_the_list() {
        StatementDocument listed = world.directive("web", 1, 1);
        world.say(listed, ALICE);
        NextCharter next = NextCharter.after(world.store, 1, NOW).standing(Set.of(World.hash(listed)));
        world.offer(Stubs.charter(next.charter().content(), ALICE, BOB));

        StatementDocument later = world.directive("web", 2, 2);
        world.say(later, ALICE);
        next.lists().forEach(list -> world.offer(new Item.OfRoot(list).toBytes()));

        assertThat(world.holds(later)).isTrue();
        // Operators sign no further charter while a statement of its root is unknown.
        assertThat(world.store.hasStatement(World.hash(listed))).isTrue();
    }

    @Test
    void the_limit_of_proposals_applies_again_once_the_list_is_there() {
        IntStream.range(0, MANY).forEach(i -> world.say(world.directive("d" + i, 1, i), ALICE));
        Set<Hash> one = Set.of(World.hash(world.directive("d0", 1, 0)));

        world.amend(next -> next.rule(new Rule("directive", 2, false)).standing(one), ALICE, BOB);

        assertThat(world.store.holding().all()).hasSize(1);
        assertThat(world.store.holding().proposals()).hasSize(Limits.PROPOSALS);
    }
}
