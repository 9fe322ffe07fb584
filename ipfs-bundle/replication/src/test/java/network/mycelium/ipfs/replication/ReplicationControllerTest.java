package network.mycelium.ipfs.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.replication.ReplicationController.Plan;
import network.mycelium.ipfs.replication.list.Held;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.list.Wanted;
import network.mycelium.ipfs.replication.placement.Candidate;
import network.mycelium.ipfs.replication.placement.Layout;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.Rank;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.ipfs.replication.placement.Strategy;
import network.mycelium.ipfs.replication.placement.Threat;
import network.mycelium.ipfs.replication.wire.Answer.Outcome;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ReplicationControllerTest {
    private static final int MINIMUM = StorageClass.STANDARD.replicas();

    private static PeerId peer(int number) {
        byte[] key = new byte[36];
        new Random(number).nextBytes(key);
        return PeerId.ofPublicKey(key);
    }

    private static Cid root(int number) {
        return Block.of(Multicodec.RAW, ByteBuffer.allocate(4).putInt(number).array())
                .cid();
    }

    private static Candidate member(int number) {
        return new Candidate(peer(number), 1, 1000, 0, 0, "", peer(0), 0);
    }

    private static Root wanted(Cid cid, Set<PeerId> holders) {
        Map<PeerId, Held> held = new HashMap<>();
        holders.forEach(peer -> held.put(peer, new Held(0, false)));
        return new Root(cid, Map.of(peer(0), new Wanted(StorageClass.STANDARD, 1)), held);
    }

    private static ReplicationController controller(int number) {
        return new ReplicationController(peer(number), Strategy.PERIODIC, Layout.EVEN, any -> PlacementRule.NONE);
    }

    /// Content of 100 MB, whose steward is the first of three members.
    private static final class LargeCopy {
        private final List<Candidate> members = IntStream.range(0, 3)
                .mapToObj(i -> new Candidate(peer(i), 1, 1L << 30, 0, 0, "", peer(0), 0))
                .toList();
        private final Cid cid = root(1);
        private final Map<PeerId, Held> held = new HashMap<>(Map.of(peer(0), new Held(0, true)));
        private final ReplicationController steward = new ReplicationController(
                Rank.controller(cid, members.stream().map(Candidate::peer).toList())
                        .orElseThrow(),
                Strategy.PERIODIC,
                Layout.EVEN,
                any -> PlacementRule.NONE);

        /// @return who was asked to fetch
        private Set<PeerId> tick(Outcome answer) {
            steward.tick();
            var root = new Root(cid, Map.of(peer(0), new Wanted(StorageClass.STANDARD, 100_000_000)), held);
            Set<PeerId> asked =
                    steward.plan(List.of(root), members, Threat.NONE).keep().keySet();
            asked.forEach(peer -> steward.answered(peer, cid, answer));
            return asked;
        }
    }

    @Test
    void large_content_leaves_its_origin_once_even_if_that_takes_half_an_hour() {
        var copy = new LargeCopy();
        Set<PeerId> first = copy.tick(Outcome.LATER);
        assertThat(first).hasSize(1);
        for (int tick = 0; tick < 60; tick++) {
            assertThat(copy.tick(Outcome.LATER)).isEqualTo(first);
        }
        first.forEach(peer -> copy.held.put(peer, new Held(0, false)));
        assertThat(copy.tick(Outcome.LATER)).hasSize(1).doesNotContainAnyElementsOf(first);
    }

    @Test
    void the_next_member_fetches_large_content_when_the_first_declines() {
        var copy = new LargeCopy();
        Set<PeerId> first = copy.tick(Outcome.NO_ROOM);
        assertThat(copy.tick(Outcome.LATER)).hasSize(1).doesNotContainAnyElementsOf(first);
    }

    /// Each node sees others die a little later or earlier, so several believe to be the steward.
    @Test
    void stewards_that_disagree_about_who_lives_make_replicas_too_many_at_most() {
        Seeds.each(60, seed -> {
            var random = new Random(seed);
            List<Candidate> members = new ArrayList<>(IntStream.range(0, 6 + random.nextInt(6))
                    .mapToObj(ReplicationControllerTest::member)
                    .toList());
            Map<PeerId, ReplicationController> stewards = new HashMap<>();
            members.forEach(member -> stewards.put(
                    member.peer(),
                    new ReplicationController(
                            member.peer(), Strategy.PERIODIC, Layout.EVEN, any -> PlacementRule.NONE)));
            Map<Cid, Set<PeerId>> replicas = new HashMap<>();
            IntStream.range(0, 40)
                    .forEach(i -> replicas.put(
                            root(random.nextInt()),
                            new HashSet<>(Set.of(members.getFirst().peer()))));
            for (int tick = 0; tick < 30; tick++) {
                boolean quiet = tick % 10 > 4;
                if (tick % 10 == 0 && members.size() > MINIMUM) {
                    PeerId dead = members.remove(random.nextInt(members.size())).peer();
                    // Whoever had the only one is not lost in this test.
                    replicas.values().stream().filter(some -> some.size() > 1).forEach(some -> some.remove(dead));
                    replicas.values().removeIf(some -> some.contains(dead));
                }
                for (Candidate member : List.copyOf(members)) {
                    List<Candidate> view = new ArrayList<>(members);
                    if (!quiet && random.nextBoolean()) {
                        view.remove(random.nextInt(view.size()));
                    }
                    ReplicationController controller = stewards.get(member.peer());
                    controller.tick();
                    List<Root> list = replicas.entrySet().stream()
                            .map(one -> wanted(one.getKey(), one.getValue()))
                            .toList();
                    Plan plan = controller.plan(list, view, Threat.NONE);
                    plan.keep()
                            .forEach((peer, roots) -> roots.forEach(root -> {
                                replicas.get(root).add(peer);
                                controller.answered(peer, root, Outcome.DONE);
                            }));
                    plan.leave()
                            .forEach((peer, roots) -> roots.forEach(root -> {
                                // As a holder does: only where enough others stay.
                                if (replicas.get(root).size() > MINIMUM) {
                                    replicas.get(root).remove(peer);
                                }
                            }));
                }
                if (tick % 10 == 9) {
                    int able = Math.min(MINIMUM, members.size());
                    assertThat(replicas.values()).allMatch(some -> some.size() == able);
                }
            }
        });
    }

    @Test
    void who_refuses_or_never_finishes_is_replaced() {
        Cid cid = root(1);
        List<Candidate> members = IntStream.range(0, 6)
                .mapToObj(ReplicationControllerTest::member)
                .toList();
        ReplicationController controller = IntStream.range(0, 6)
                .mapToObj(ReplicationControllerTest::controller)
                .filter(one -> !one.plan(List.of(wanted(cid, Set.of())), members, Threat.NONE)
                        .isEmpty())
                .findFirst()
                .orElseThrow();
        Set<PeerId> asked = controller
                .plan(List.of(wanted(cid, Set.of())), members, Threat.NONE)
                .keep()
                .keySet();
        assertThat(asked).hasSize(3);
        List<PeerId> three = List.copyOf(asked);
        controller.answered(three.get(0), cid, Outcome.NO_ROOM);
        controller.answered(three.get(1), cid, Outcome.LATER);
        controller.answered(three.get(2), cid, Outcome.LATER);

        Set<PeerId> second = controller
                .plan(List.of(wanted(cid, Set.of())), members, Threat.NONE)
                .keep()
                .keySet();
        assertThat(second).as("one in the place of who had no room").hasSize(1).doesNotContainAnyElementsOf(asked);

        Set<PeerId> holders = Set.of(three.get(1), second.iterator().next());
        Set<PeerId> third = new HashSet<>();
        for (int tick = 0; tick < 6; tick++) {
            controller.tick();
            third = controller
                    .plan(List.of(wanted(cid, holders)), members, Threat.NONE)
                    .keep()
                    .keySet();
            third.forEach(peer -> controller.answered(peer, cid, Outcome.LATER));
        }
        assertThat(third).as("one in the place of who only promised").hasSize(1).doesNotContain(three.get(2));
    }
}
