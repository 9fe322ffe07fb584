package network.mycelium.ipfs.replication.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.replication.placement.Placement.Holding;
import network.mycelium.ipfs.replication.placement.Placement.Wish;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class PlacementTest {
    private static PeerId peer(int number) {
        return PeerId.ofPublicKey(new java.util.Random(number)
                .ints(9)
                .collect(() -> ByteBuffer.allocate(36), ByteBuffer::putInt, (a, b) -> {})
                .array());
    }

    private static Cid root(int number) {
        return Block.of(Multicodec.RAW, ByteBuffer.allocate(4).putInt(number).array())
                .cid();
    }

    /// Members that come, go, and are trusted more or less, and the replicas of many roots on them.
    private static final class Network {
        final Random random;
        final Map<PeerId, Candidate> living = new TreeMap<>();
        final List<Wish> wishes = new ArrayList<>();
        final Map<Cid, Map<PeerId, Holding>> replicas = new HashMap<>();

        Network(long seed) {
            random = new Random(seed);
            int members = 5 + random.nextInt(12);
            IntStream.range(0, members).forEach(this::join);
            Layout[] layouts = Layout.values();
            for (int i = 0; i < 60; i++) {
                StorageClass storage = StorageClass.values()[random.nextInt(4)];
                wishes.add(new Wish(
                        root(random.nextInt()),
                        storage,
                        storage.replicas() + random.nextInt(3),
                        100,
                        layouts[random.nextInt(layouts.length)],
                        PlacementRule.NONE));
                replicas.put(wishes.getLast().root(), new HashMap<>());
            }
        }

        void join(int number) {
            PeerId peer = peer(number);
            living.put(
                    peer,
                    new Candidate(
                            peer,
                            random.nextInt(11) / 10.0,
                            random.nextInt(8) == 0 ? 0 : 1000,
                            random.nextInt(101),
                            random.nextInt(101),
                            "region" + number % 3,
                            peer(100 + number % 4),
                            number % 3));
        }

        Placement placement(Wish wish) {
            return Placement.of(wish, living.values(), replicas.get(wish.root()));
        }

        /// What a steward does until nothing is left to do.
        ///
        /// @return how many replicas were fetched
        int settle(Wish wish) {
            Map<PeerId, Holding> now = replicas.get(wish.root());
            now.keySet().retainAll(living.keySet());
            Placement first = placement(wish);
            first.fetch().forEach(peer -> now.put(peer, Holding.HELD));
            Placement second = placement(wish);
            assertThat(second.fetch()).as("what is missing is fetched at once").isEmpty();
            second.leave().forEach(now::remove);
            Placement third = placement(wish);
            assertThat(third.fetch()).as("it does not flap").isEmpty();
            assertThat(third.leave()).as("it does not flap").isEmpty();
            return first.fetch().size();
        }

        void check(Wish wish) {
            Map<PeerId, Holding> now = replicas.get(wish.root());
            long trusted = now.keySet().stream()
                    .filter(peer -> living.get(peer).trust() >= wish.storage().trust())
                    .count();
            long able = living.values().stream()
                    .filter(c -> c.trust() >= wish.storage().trust()
                            && (c.free() >= wish.bytes() || now.containsKey(c.peer())))
                    .count();
            assertThat(trusted).isEqualTo(Math.min(able, wish.replicas()));
            if (trusted >= wish.storage().replicas()) {
                assertThat(now).as("no replica below the trust of its class").hasSize((int) trusted);
            }
        }
    }

    @Test
    void replicas_are_where_they_belong_whatever_happens_to_members() {
        Seeds.each(60, seed -> {
            var network = new Network(seed);
            for (int step = 0; step < 12; step++) {
                network.wishes.forEach(network::settle);
                network.wishes.forEach(network::check);
                List<PeerId> peers = List.copyOf(network.living.keySet());
                switch (network.random.nextInt(3)) {
                    case 0 -> network.join(network.random.nextInt(20));
                    case 1 -> network.living.remove(peers.get(network.random.nextInt(peers.size())));
                    default -> network.join(step);
                }
                if (network.living.isEmpty()) {
                    return;
                }
            }
        });
    }

    @Test
    void the_loss_of_a_node_moves_its_own_replicas_and_a_new_node_moves_none() {
        Seeds.each(60, seed -> {
            var network = new Network(seed);
            network.wishes.removeIf(wish -> wish.layout() == Layout.GEOGRAPHIC_DISTRIBUTION
                    || wish.layout() == Layout.REGIONS_BY_SPACE
                    || wish.layout() == Layout.TRUST_DIVERSIFICATION);
            network.wishes.forEach(network::settle);
            PeerId lost = network.living.keySet().iterator().next();
            network.living.remove(lost);
            for (Wish wish : network.wishes) {
                boolean had = network.replicas.get(wish.root()).containsKey(lost);
                assertThat(network.settle(wish)).isLessThanOrEqualTo(had ? 1 : 0);
            }
            network.join(77);
            for (Wish wish : network.wishes) {
                // A replica on a less trusted node only stands in, and moves when a trusted one comes.
                int before = (int) network.replicas.get(wish.root()).keySet().stream()
                        .filter(peer -> network.living.get(peer).trust()
                                >= wish.storage().trust())
                        .count();
                assertThat(network.settle(wish)).isLessThanOrEqualTo(Math.max(0, wish.replicas() - before));
            }
        });
    }

    @Test
    void a_class_never_gets_fewer_replicas_than_a_lower_one() {
        Seeds.each(60, seed -> {
            var network = new Network(seed);
            List<Integer> counts = Stream.of(StorageClass.values())
                    .map(storage -> new Wish(root(1), storage, storage.replicas(), 1, Layout.EVEN, PlacementRule.NONE))
                    .map(wish -> Placement.of(wish, network.living.values(), Map.of())
                            .places()
                            .size())
                    .toList();
            assertThat(counts).isSortedAccordingTo(Comparator.reverseOrder());
        });
    }

    @Test
    void each_node_gets_an_equal_share_of_what_is_new() {
        List<Candidate> ten = IntStream.range(0, 10)
                .mapToObj(i -> new Candidate(peer(i), 1, 1000, 0, 0, "", peer(0), 0))
                .toList();
        Map<PeerId, Integer> shares = new HashMap<>();
        for (int i = 0; i < 3000; i++) {
            Placement.of(new Wish(root(i), StorageClass.STANDARD, 3, 1, Layout.EVEN, PlacementRule.NONE), ten, Map.of())
                    .fetch()
                    .forEach(peer -> shares.merge(peer, 1, Integer::sum));
        }
        assertThat(shares.values()).hasSize(10).allMatch(share -> share > 750 && share < 1050);
    }

    @Test
    void a_replica_stays_until_its_new_place_has_it_and_the_last_one_always() {
        var wish = new Wish(root(1), StorageClass.PUBLIC, 2, 1, Layout.EVEN, PlacementRule.NONE);
        Candidate bad = new Candidate(peer(1), 0, 1000, 0, 0, "", peer(1), 0);
        Candidate good = new Candidate(peer(2), 1, 1000, 0, 0, "", peer(1), 0);
        Candidate better = new Candidate(peer(3), 1, 1000, 0, 0, "", peer(1), 0);

        assertThat(Placement.of(wish, List.of(bad), Map.of(bad.peer(), Holding.HELD))
                        .leave())
                .isEmpty();
        Map<PeerId, Holding> now = new HashMap<>(Map.of(bad.peer(), Holding.HELD, good.peer(), Holding.HELD));
        List<Candidate> all = List.of(bad, good, better);
        assertThat(Placement.of(wish, all, now)).satisfies(placement -> {
            assertThat(placement.fetch()).containsExactly(better.peer());
            assertThat(placement.leave()).isEmpty();
        });
        now.put(better.peer(), Holding.COMING);
        assertThat(Placement.of(wish, all, now).leave()).isEmpty();
        now.put(better.peer(), Holding.HELD);
        assertThat(Placement.of(wish, all, now).leave()).containsExactly(bad.peer());
    }

    @Test
    void what_the_network_decided_goes_before_trust_and_numbers() {
        Candidate ann = new Candidate(peer(1), 0, 1000, 0, 0, "", peer(1), 0);
        Candidate bob = new Candidate(peer(2), 1, 1000, 0, 0, "", peer(1), 0);
        Candidate eve = new Candidate(peer(3), 1, 1000, 0, 0, "", peer(1), 0);
        List<Candidate> all = List.of(ann, bob, eve);
        Map<PeerId, Holding> now = new HashMap<>(Map.of(bob.peer(), Holding.HELD, eve.peer(), Holding.HELD));

        Placement moved = place(new PlacementRule(List.of(ann.peer()), List.of(eve.peer()), false, ""), all, now);
        assertThat(moved.places()).containsExactly(ann.peer(), bob.peer());
        assertThat(moved.fetch()).containsExactly(ann.peer());
        assertThat(moved.leave()).as("not before its successor has it").isEmpty();
        now.put(ann.peer(), Holding.HELD);
        assertThat(place(new PlacementRule(List.of(ann.peer()), List.of(eve.peer()), false, ""), all, now)
                        .leave())
                .as("though there are fewer than the class asks for")
                .containsExactly(eve.peer());
        assertThat(place(new PlacementRule(List.of(ann.peer()), List.of(), true, ""), all, now)
                        .leave())
                .containsExactlyInAnyOrder(bob.peer(), eve.peer());
        Placement nowhere = place(new PlacementRule(List.of(), List.of(), true, ""), all, now);
        assertThat(nowhere.places()).isEmpty();
        assertThat(nowhere.leave()).hasSize(3);
    }

    private static Placement place(PlacementRule rule, List<Candidate> all, Map<PeerId, Holding> now) {
        return Placement.of(new Wish(root(1), StorageClass.STANDARD, 3, 1, Layout.EVEN, rule), all, now);
    }

    @Test
    void layouts_spread_over_regions_and_sponsors_and_prefer_what_they_name() {
        List<Candidate> members = IntStream.range(0, 12)
                .mapToObj(i -> new Candidate(peer(i), 1, 1000, i * 5, 55 - i * 5, "r" + i % 3, peer(50 + i % 4), i % 3))
                .toList();
        Map<PeerId, Candidate> by = new HashMap<>();
        members.forEach(member -> by.put(member.peer(), member));
        for (int i = 0; i < 50; i++) {
            Cid root = root(i);
            for (Layout layout : Layout.values()) {
                List<Candidate> places = Placement.of(
                                new Wish(root, StorageClass.STANDARD, 3, 1, layout, PlacementRule.NONE),
                                members,
                                Map.of())
                        .places()
                        .stream()
                        .map(by::get)
                        .toList();
                switch (layout) {
                    case GEOGRAPHIC_DISTRIBUTION, REGIONS_BY_SPACE ->
                        assertThat(places).extracting(Candidate::region).doesNotHaveDuplicates();
                    case TRUST_DIVERSIFICATION ->
                        assertThat(places).extracting(Candidate::sponsor).doesNotHaveDuplicates();
                    case HIERARCHY_AWARE -> assertThat(places).allMatch(member -> member.tier() == 0);
                    case PERFORMANCE_OPTIMIZED -> assertThat(places).allMatch(member -> member.load() < 25);
                    case EMPTIEST -> assertThat(places).allMatch(member -> member.full() < 25);
                    case EVEN -> assertThat(places).hasSize(3);
                }
            }
        }
    }

    @Test
    void the_rendezvous_order_is_the_one_that_members_of_earlier_releases_compute() {
        Stream<Integer> order =
                Stream.of(0, 1, 2, 3, 4, 5).sorted(Comparator.comparing(PlacementTest::peer, Rank.of(root(1))));

        assertThat(order).containsExactly(5, 0, 1, 4, 2, 3);
    }
}
