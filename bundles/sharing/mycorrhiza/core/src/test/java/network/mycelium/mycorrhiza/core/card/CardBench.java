package network.mycelium.mycorrhiza.core.card;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.card.CardExchange.Kind;
import network.mycelium.mycorrhiza.core.packet.NumberedSigner;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.testkit.Metric;

/// Measures how long a joining node computes until it has the map of 1,000 members.
public final class CardBench {
    private static final int NODES = 1_000;
    private static final int WARM_UP = 3;
    private static final int RUNS = 5;

    private CardBench() {}

    /// The pages of a sync. Each member is linked to the four before it and the four after it.
    private static List<byte[]> pages(List<PeerId> ids) {
        var store = new CardStore(ids.getFirst());
        store.alive(Set.copyOf(ids));
        for (int node = 0; node < NODES; node++) {
            int own = node;
            List<NodeCard.Link> links = IntStream.of(-4, -3, -2, -1, 1, 2, 3, 4)
                    .mapToObj(step -> NodeCard.Link.idle(
                            ids.get(Math.floorMod(own + step, NODES)), Duration.ofMillis(5), 8 << 20))
                    .toList();
            NodeCard card = CardCodecTest.card(ids.get(node), 64, List.of(), links);
            store.put(new CardCodec(NumberedSigner.of(node)).sign(1, Optional.of(card)), 0);
        }
        List<byte[]> pages = new ArrayList<>();
        Set<Long> known = new HashSet<>();
        for (List<SignedCard> page = store.missing(known); !page.isEmpty(); page = store.missing(known)) {
            page.forEach(card -> known.add(card.fingerprint()));
            pages.add(CardCodec.encode(CardExchange.of(Kind.SYNC, page)));
        }
        return pages;
    }

    private static double join(List<PeerId> ids, List<byte[]> pages) {
        var signer = NumberedSigner.of(NODES);
        var store = new CardStore(signer.self());
        store.alive(Set.copyOf(ids));
        long start = System.nanoTime();
        for (byte[] page : pages) {
            new CardCodec(signer).decode(page, (_, _) -> true).cards().forEach(card -> store.put(card, 0));
        }
        int links = store.graph(CardCodecTest.card(signer.self(), 1, List.of(), List.of()))
                .map()
                .links()
                .size();
        if (links != 4 * NODES) {
            throw new IllegalStateException("The map has %d links".formatted(links));
        }
        return (System.nanoTime() - start) / 1e6;
    }

    public static void main(String[] args) {
        List<PeerId> ids = IntStream.range(0, NODES)
                .mapToObj(node -> NumberedSigner.of(node).self())
                .toList();
        List<byte[]> pages = pages(ids);
        var time = new Metric("1,000 cards verified and mapped", "ms");
        var size = new Metric("1,000 cards on the wire", "KiB");
        size.ours(pages.stream().mapToInt(page -> page.length).sum() / 1024.0);
        for (int run = -WARM_UP; run < RUNS; run++) {
            double millis = join(ids, pages);
            if (run >= 0) {
                time.ours(millis);
            }
        }
        Metric.print(List.of(time, size), List.of(args).contains("--json"));
    }
}
