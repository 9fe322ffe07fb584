package network.mycelium.mycorrhiza.core.auction;

import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// The cost of a request on an offer, in thousandths of the default price. Every term is zero or positive.
final class Costs {
    private static final long OTHER_REGION = 2000;
    private static final long NOT_PREFERRED_PROVIDER = 2000;
    private static final long NOT_PREFERRED_RECIPIENT = 1000;
    private static final long PER_MISSING_QUALITY = 2;
    private static final long PER_WATT = 10;

    /// Limits the terms for input and power, at 10 GiB and 1 kW.
    private static final long MAX_TERM = 10_000;

    private Costs() {}

    static long of(WaitingRequest waiting, Offer offer) {
        ResourceRequest request = waiting.request();
        long cost = ofOffer(offer) + ofRequest(request);
        if (!request.region().equals(offer.terms().region())) {
            cost += otherRegion(request);
        }
        if (request.countsWatts()) {
            cost += power(request.amounts(), offer.terms());
        }
        if (request.preferred().contains(offer.provider())) {
            cost -= NOT_PREFERRED_PROVIDER;
        }
        if (offer.terms().preferredRecipients().contains(waiting.requester())) {
            cost -= NOT_PREFERRED_RECIPIENT;
        }
        long held = request.heldInputBytes().getOrDefault(offer.provider(), 0L);
        return cost - transfer(request.inputBytes()) + transfer(request.inputBytes() - held);
    }

    /// The terms that an offer adds for every requester that it does not prefer.
    static long ofOffer(Offer offer) {
        return offer.terms().price().thousandths()
                + PER_MISSING_QUALITY * (Offer.BEST_QUALITY - offer.quality())
                + (offer.terms().preferredRecipients().isEmpty() ? 0 : NOT_PREFERRED_RECIPIENT);
    }

    /// The terms that a request adds for every provider that it does not prefer and that has none of its input.
    static long ofRequest(ResourceRequest request) {
        return transfer(request.inputBytes()) + (request.preferred().isEmpty() ? 0 : NOT_PREFERRED_PROVIDER);
    }

    static long otherRegion(ResourceRequest request) {
        return request.region().isEmpty() ? 0 : OTHER_REGION;
    }

    /// A request draws the part of the offer's watts that it takes of its CPUs or GPUs.
    static long power(Amounts amounts, OfferTerms terms) {
        long full = PER_WATT * terms.watts();
        long byCpus = full * amounts.milliCpus() / Math.max(1, terms.amounts().milliCpus());
        long byGpus = full * amounts.gpus() / Math.max(1, terms.amounts().gpus());
        return Math.min(MAX_TERM, Math.max(byCpus, byGpus));
    }

    private static long transfer(long bytes) {
        return Math.min(MAX_TERM, bytes * 1000 >> 30);
    }
}
