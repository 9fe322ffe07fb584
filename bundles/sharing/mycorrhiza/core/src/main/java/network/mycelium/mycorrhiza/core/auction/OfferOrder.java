package network.mycelium.mycorrhiza.core.auction;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Orders offers so that each block of [OfferIndex] holds similar ones: by region, then as the leaves of a k-d tree
/// over
/// cost and amounts. Cost separates offers before the auction. Size separates them later, when large ones are scarce.
final class OfferOrder {
    private final Integer[] order;
    private final long[][] coordinates;

    private OfferOrder(List<Offer> offers) {
        order = IntStream.range(0, offers.size()).boxed().toArray(Integer[]::new);
        coordinates = offers.stream()
                .map(offer -> Problem.vector(offer.terms().amounts(), Costs.ofOffer(offer)))
                .toArray(long[][]::new);
    }

    /// The offers' indexes in the new order.
    static int[] of(List<Offer> offers, int[] regions) {
        var tree = new OfferOrder(offers);
        Integer[] order = tree.order;
        Arrays.sort(order, Comparator.comparingInt(offer -> regions[offer]));
        int from = 0;
        for (int to = 1; to <= order.length; to++) {
            if (to == order.length || regions[order[to]] != regions[order[from]]) {
                tree.split(from, to, Problem.DIMENSIONS - 1);
                from = to;
            }
        }
        return Arrays.stream(order).mapToInt(offer -> offer).toArray();
    }

    private void split(int from, int to, int firstAxis) {
        int middle = Math.ceilDiv((from + to) / 2, OfferIndex.BLOCK) * OfferIndex.BLOCK;
        if (to - from <= OfferIndex.BLOCK || middle >= to) {
            return;
        }
        for (int tried = 0; tried < Problem.DIMENSIONS; tried++) {
            int axis = (firstAxis + tried) % Problem.DIMENSIONS;
            Arrays.sort(order, from, to, Comparator.comparingLong(offer -> coordinates[offer][axis]));
            if (coordinates[order[from]][axis] != coordinates[order[to - 1]][axis]) {
                split(from, middle, axis + 1);
                split(middle, to, axis + 1);
                return;
            }
        }
    }
}
