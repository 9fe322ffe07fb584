package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// Finds the offers that a request names by label or by member, without comparing it with each offer.
final class OfferFilter {
    private final Instant now;
    private final int count;
    private final Map<PeerId, Integer> byProvider = new HashMap<>();
    private final Map<Map.Entry<String, String>, BitSet> byLabel = new HashMap<>();
    private final Map<PeerId, BitSet> byRecipient = new HashMap<>();
    private final Map<BitSet, long[]> masks = new HashMap<>();

    OfferFilter(List<Offer> offers, Instant now) {
        this.now = now;
        count = offers.size();
        for (int j = 0; j < count; j++) {
            Offer offer = offers.get(j);
            byProvider.put(offer.provider(), j);
            for (var label : offer.terms().labels().entrySet()) {
                byLabel.computeIfAbsent(label, _ -> new BitSet()).set(j);
            }
            for (PeerId recipient : offer.terms().preferredRecipients()) {
                byRecipient.computeIfAbsent(recipient, _ -> new BitSet()).set(j);
            }
        }
    }

    /// A bit for each offer that labels, members and the deadline allow. Equal results share one array.
    long[] allowed(WaitingRequest waiting) {
        ResourceRequest request = waiting.request();
        BitSet allowed = of(request.accepted());
        if (request.accepted().isEmpty()) {
            allowed.set(0, count);
        }
        request.labels().entrySet().forEach(label -> allowed.and(byLabel.getOrDefault(label, new BitSet())));
        allowed.andNot(of(request.distrusted()));
        allowed.andNot(of(waiting.refusedBy()));
        if (!waiting.mayStartAt(now)) {
            allowed.clear();
        }
        return masks.computeIfAbsent(
                allowed, _ -> Arrays.copyOf(allowed.toLongArray(), Math.ceilDiv(count, Long.SIZE)));
    }

    /// The offers that the request prefers, that hold its input, or that prefer its member.
    int[] related(WaitingRequest waiting) {
        BitSet related = of(waiting.request().preferred());
        related.or(of(waiting.request().heldInputBytes().keySet()));
        related.or(byRecipient.getOrDefault(waiting.requester(), related));
        return related.isEmpty() ? new int[0] : related.stream().toArray();
    }

    private BitSet of(Set<PeerId> providers) {
        var offers = new BitSet();
        for (PeerId provider : providers) {
            Integer offer = byProvider.get(provider);
            if (offer != null) {
                offers.set(offer);
            }
        }
        return offers;
    }
}
