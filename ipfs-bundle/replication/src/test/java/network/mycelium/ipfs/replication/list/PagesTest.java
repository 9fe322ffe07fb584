package network.mycelium.ipfs.replication.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.ipfs.replication.wire.PageCodec;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.records.SignedRecords.Verdict;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class PagesTest {
    private static final Wanted WANTED = new Wanted(StorageClass.STANDARD, 10);
    private static final long BUDGET = 1 << 20;

    private static Cid root(int number) {
        return Block.of(Multicodec.RAW, ByteBuffer.allocate(4).putInt(number).array())
                .cid();
    }

    private record Told(PeerId owner, Page page) {
        Verdict to(Pages pages) {
            return to(pages, BUDGET);
        }

        Verdict to(Pages pages, long budget) {
            byte[] bytes = PageCodec.encode(page);
            return pages.take(owner, page, bytes, bytes, budget);
        }
    }

    private static PeerId peer(int number) {
        return PeerId.ofPublicKey(new byte[] {(byte) number});
    }

    @Test
    void any_order_of_the_same_pages_gives_the_same_list() {
        Seeds.each(100, seed -> {
            var random = new Random(seed);
            List<Told> told = new ArrayList<>();
            for (int owner = 0; owner < 3; owner++) {
                var own = new OwnPages();
                for (int step = 0; step < 30; step++) {
                    Cid root = root(random.nextInt(40));
                    switch (random.nextInt(4)) {
                        case 0 -> own.want(root, WANTED);
                        case 1 -> own.forget(root);
                        case 2 -> own.hold(root, new Held(random.nextInt(4), random.nextBoolean()));
                        default -> own.drop(root);
                    }
                    PeerId peer = peer(owner);
                    own.changed().forEach(page -> told.add(new Told(peer, page)));
                }
            }
            var one = new Pages();
            told.forEach(page -> page.to(one));
            Collections.shuffle(told, random);
            var other = new Pages();
            told.forEach(page -> page.to(other));

            assertThat(other.sums()).isEqualTo(one.sums());
            assertThat(other.roots()).containsExactlyInAnyOrderElementsOf(one.roots());
        });
    }

    @Test
    void what_was_removed_does_not_come_back_with_an_old_page() {
        var own = new OwnPages();
        own.want(root(1), WANTED);
        Told old = new Told(peer(1), own.changed().getFirst());
        assertThat(own.forget(root(1))).isTrue();
        Told later = new Told(peer(1), own.changed().getFirst());
        var pages = new Pages();
        assertThat(old.to(pages)).isEqualTo(Verdict.NEW);
        assertThat(pages.root(root(1)).wanted()).containsOnlyKeys(peer(1));
        assertThat(later.to(pages)).isEqualTo(Verdict.NEW);
        assertThat(old.to(pages)).isEqualTo(Verdict.KNOWN);
        assertThat(pages.roots()).isEmpty();
    }

    @Test
    void a_node_that_lost_its_pages_takes_them_from_others_with_what_it_said_since() {
        var before = new OwnPages();
        IntStream.range(0, 100).forEach(i -> before.want(root(i), WANTED));
        List<Page> told = new ArrayList<>(before.changed());
        before.forget(root(0));
        before.hold(root(1), new Held(0, false));
        told.addAll(before.changed());
        IntStream.range(100, 200).forEach(i -> before.want(root(i), WANTED));
        told.addAll(before.changed());

        var after = new OwnPages();
        after.want(root(500), WANTED);
        after.forget(root(7));
        var pages = new Pages();
        after.changed().forEach(page -> new Told(peer(1), page).to(pages));
        told.forEach(page -> {
            new Told(peer(1), page).to(pages);
            after.recover(page);
        });
        after.changed()
                .forEach(page -> assertThat(new Told(peer(1), page).to(pages)).isEqualTo(Verdict.NEW));

        assertThat(pages.root(root(500)).wanted()).isNotEmpty();
        assertThat(pages.root(root(7)).wanted()).isEmpty();
        assertThat(pages.root(root(0)).wanted()).isEmpty();
        assertThat(pages.root(root(1)).held()).as("it knows best what it has").isEmpty();
        assertThat(pages.roots().size()).isEqualTo(199);
        assertThat(after.changed()).isEmpty();
    }

    @Test
    void new_pages_count_against_their_owners_rate_limit_and_replays_do_not() {
        var pages = new Pages();
        IntFunction<Verdict> receive = sequence -> {
            var page = new Page(0, sequence, Map.of(), Map.of(), Optional.empty());
            byte[] bytes = PageCodec.encode(page);
            return pages.receive(peer(1), page, bytes, bytes, BUDGET, 0);
        };
        assertThat(receive.apply(1)).isEqualTo(Verdict.NEW);
        assertThat(IntStream.range(0, 1000).mapToObj(_ -> receive.apply(1))).containsOnly(Verdict.KNOWN);
        assertThat(IntStream.rangeClosed(2, 130).mapToObj(receive)).containsOnly(Verdict.NEW);
        assertThat(receive.apply(131)).isEqualTo(Verdict.TOO_FREQUENT);
    }

    @Test
    void two_nodes_have_the_same_after_one_asked_the_other() {
        var own = new OwnPages();
        IntStream.range(0, 300).forEach(i -> own.want(root(i), WANTED));
        var one = new Pages();
        List<Page> first = own.changed();
        first.forEach(page -> new Told(peer(1), page).to(one));
        var other = new Pages();
        first.subList(0, 20).forEach(page -> new Told(peer(1), page).to(other));
        int rounds = 0;
        for (List<byte[]> news; !(news = one.newer(Map.of(peer(1), other.versions(peer(1))), 1000)).isEmpty(); ) {
            news.forEach(bytes -> other.take(peer(1), PageCodec.decode(bytes), bytes, bytes, BUDGET));
            rounds++;
        }
        assertThat(rounds).as("in parts").isGreaterThan(5);
        assertThat(other.sums()).isEqualTo(one.sums());
    }

    @Test
    void who_tells_too_much_is_refused_once_and_not_asked_again() {
        var own = new OwnPages();
        IntStream.range(0, 300).forEach(i -> own.want(root(i), WANTED));
        var one = new Pages();
        var other = new Pages();
        List<Verdict> taken = new ArrayList<>();
        for (Page page : own.changed()) {
            new Told(peer(1), page).to(one);
            taken.add(new Told(peer(1), page).to(other, 2000));
        }
        assertThat(taken).contains(Verdict.NEW, Verdict.TOO_LARGE);
        assertThat(other.envelopes().stream().mapToInt(e -> e.length).sum()).isLessThanOrEqualTo(2000);
        assertThat(one.newer(Map.of(peer(1), other.versions(peer(1))), 1000)).isEmpty();
        assertThat(other.sums()).isEqualTo(one.sums());
    }
}
