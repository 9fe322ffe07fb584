package network.mycelium.spores.core.service;

import static network.mycelium.spores.core.latent.Samples.offer;
import static network.mycelium.spores.core.latent.Signers.peer;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.latent.LatentRecord.Offer;
import network.mycelium.spores.core.latent.Signers;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import org.junit.jupiter.api.Test;

class ServiceIndexTest {
    private final ServiceIndex index = new ServiceIndex(peer(0));

    private List<PeerId> find(String name) {
        return index.find(name, peer -> true).stream().map(Instance::node).toList();
    }

    private static Offer with(Offer offer, Health health) {
        return new Offer(offer.service(), health);
    }

    @Test
    void what_a_node_offers_replaces_what_it_offered() {
        assertThat(index.put(peer(1), List.of(offer("weather"), offer("maps")))).containsExactly("maps", "weather");
        assertThat(index.put(peer(1), List.of(offer("weather")))).containsExactly("maps");
        assertThat(index.put(peer(1), List.of(offer("weather")))).isEmpty();
        assertThat(find("weather")).containsExactly(peer(1));
        assertThat(index.names()).containsExactly("weather");
        assertThat(index.put(peer(1), List.of())).containsExactly("weather");
        assertThat(index.names()).isEmpty();
    }

    @Test
    void who_does_not_serve_or_is_not_heard_is_skipped_and_warned_ones_come_last() {
        index.put(peer(0), List.of(with(offer("weather"), Health.WARNING)));
        index.put(peer(1), List.of(offer("weather")));
        index.put(peer(2), List.of(with(offer("weather"), Health.CRITICAL)));
        index.put(peer(3), List.of(offer("weather")));
        assertThat(index.find("weather", peer -> !peer.equals(peer(3))))
                .extracting(Instance::node)
                .containsExactly(peer(1), peer(0));
        assertThat(index.all("weather")).hasSize(4);
    }

    @Test
    void a_node_asks_itself_first_and_each_node_asks_others_in_an_order_of_its_own() {
        Set<PeerId> first = new HashSet<>();
        for (PeerId self : Signers.peers(20)) {
            var its = new ServiceIndex(self);
            for (int i = 20; i < 25; i++) {
                its.put(peer(i), List.of(offer("weather")));
            }
            first.add(its.all("weather").getFirst().node());
            its.put(self, List.of(offer("weather")));
            assertThat(its.all("weather").getFirst().node()).isEqualTo(self);
        }
        assertThat(first).hasSizeGreaterThan(2);
    }

    @Test
    void among_ten_thousand_entries_each_service_has_its_thousand() {
        for (PeerId node : Signers.peers(1_000)) {
            List<Offer> offers = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                offers.add(offer("service" + i));
            }
            index.put(node, offers);
        }
        for (int i = 0; i < 10; i++) {
            assertThat(find("service" + i)).hasSize(1_000).doesNotHaveDuplicates();
        }
    }
}
