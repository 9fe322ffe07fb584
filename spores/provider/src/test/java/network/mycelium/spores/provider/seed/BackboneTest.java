package network.mycelium.spores.provider.seed;

import static network.mycelium.spores.provider.seed.Village.node;
import static network.mycelium.spores.provider.seed.Village.peer;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.SeedSpores.Content;
import network.mycelium.identity.SeedSpores.Whereabouts;
import network.mycelium.libp2p.PeerId;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class BackboneTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static Optional<Content> next(Optional<Content> before, Instant now, Backbone.Node... heard) {
        return Backbone.next(before, List.of(heard), peer -> !peer.equals(peer(99)), now);
    }

    private static List<PeerId> peers(Optional<Content> content) {
        return content.orElseThrow().backbone().stream().map(Whereabouts::peer).toList();
    }

    private static List<Backbone.Node> nodes(int from, int to) {
        return IntStream.range(from, to).mapToObj(Village::node).toList();
    }

    @Test
    void the_heaviest_come_first_and_clients_last() {
        var client = new Backbone.Node(peer(1), List.of(), new Weight(9, 0), true);
        var full = new Backbone.Node(peer(2), List.of(), new Weight(3, 500), false);
        assertThat(peers(next(Optional.empty(), NOW, client, node(5), full, node(4))))
                .containsExactly(peer(2), peer(4), peer(5), peer(1));
    }

    @Test
    void what_is_right_is_left() {
        Optional<Content> first = next(Optional.empty(), NOW, node(1), node(2));
        assertThat(next(first, NOW.plusSeconds(3600), node(2), node(1))).isEmpty();
        // Somebody who is silent may come back.
        assertThat(next(first, NOW.plusSeconds(3600), node(1))).isEmpty();
    }

    @Test
    void it_is_written_anew_for_who_came_moved_or_was_seen_long_ago() {
        Optional<Content> first = next(Optional.empty(), NOW, node(1), node(2));
        assertThat(peers(next(first, NOW, node(1), node(3)))).containsExactly(peer(1), peer(3), peer(2));
        Optional<Content> moved = next(first, NOW, node(1, 4001), node(2, 9999));
        assertThat(moved.orElseThrow().backbone().get(1).addresses())
                .containsExactlyElementsOf(node(2, 9999).addresses());
        assertThat(next(first, NOW.plus(Backbone.FRESH), node(1), node(2))).isPresent();
    }

    @Test
    void who_is_no_member_or_silent_for_a_month_goes() {
        Optional<Content> first = next(Optional.empty(), NOW, node(1), node(2), node(99));
        assertThat(peers(next(first, NOW.plusSeconds(1), node(1)))).containsExactly(peer(1), peer(2));
        assertThat(peers(next(first, NOW.plus(Backbone.REMEMBERED), node(1)))).containsExactly(peer(1));
    }

    @Test
    void epoch_and_holder_stay() {
        var before = new Content(List.of(), 4, Optional.of(peer(7)));
        Content after = next(Optional.of(before), NOW, node(1)).orElseThrow();
        assertThat(after.epoch()).isEqualTo(4);
        assertThat(after.holder()).contains(peer(7));
    }

    @Test
    void two_parts_of_a_large_network_do_not_write_over_each_other_for_ever() {
        Optional<Content> content = Backbone.next(Optional.empty(), nodes(0, 100), peer -> true, NOW);
        int written = 0;
        for (int i = 0; i < 10; i++) {
            for (List<Backbone.Node> part : List.of(nodes(0, 50), nodes(50, 100))) {
                Optional<Content> next = Backbone.next(content, part, peer -> true, NOW.plusSeconds(i));
                written += next.isPresent() ? 1 : 0;
                content = next.or(() -> Optional.empty()).isPresent() ? next : content;
            }
        }
        assertThat(written).isEqualTo(1);
        assertThat(content.orElseThrow().backbone()).hasSize(SeedSpores.MAX_BACKBONE);
    }

    @Test
    void it_settles_for_any_neighbourhood_and_keeps_its_bound() {
        long seed = Seeds.first();
        var random = new Random(seed);
        Optional<Content> content = Optional.empty();
        for (int round = 0; round < Seeds.rounds(500); round++) {
            List<Backbone.Node> heard = new ArrayList<>(nodes(0, 60));
            Collections.shuffle(heard, random);
            heard = heard.subList(0, 1 + random.nextInt(heard.size()));
            Instant now = NOW.plus(Duration.ofHours(round));
            Optional<Content> next = Backbone.next(content, heard, peer -> true, now);
            content = next.isPresent() ? next : content;
            assertThat(Backbone.next(content, heard, peer -> true, now))
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(peers(content))
                    .as("seed %d", seed)
                    .doesNotHaveDuplicates()
                    .hasSizeLessThanOrEqualTo(SeedSpores.MAX_BACKBONE);
        }
    }

    @Test
    void a_weight_is_told_in_a_few_characters() {
        Weight weight = Weight.of(5L << 20, 1_700_000_000_000L);
        assertThat(weight.text()).isEqualTo("3 1700000000000");
        assertThat(Weight.parse(weight.text())).isEqualTo(weight);
        assertThat(weight).isLessThan(Weight.of(5L << 20, 1_700_000_000_001L)).isLessThan(Weight.NONE);
        for (String wrong : new String[] {null, "", "1", "x 1", "1 99999999999999999999", "-1 5"}) {
            assertThat(Weight.parse(wrong)).isEqualTo(Weight.NONE);
        }
    }
}
