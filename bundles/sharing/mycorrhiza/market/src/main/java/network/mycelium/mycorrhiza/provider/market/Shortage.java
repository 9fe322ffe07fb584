package network.mycelium.mycorrhiza.provider.market;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.mycorrhiza.core.auction.Explanation;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.auction.WaitingRequest;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.node.command.Suggestions;

/// Finds out whether a new request waits for something that no member offers. The broker lets such a request wait if a
/// member may return or load an executor. That suits a bundle, but a person has more likely made a mistake.
final class Shortage {
    private Shortage() {}

    /// @return what is missing; empty if the request only waits for its turn, or does not wait
    /// @throws MarketException if members share capacity, and none runs the request's kind of job
    static Optional<String> of(NodeMarket market, String id) throws MarketException {
        RequestStatus status = market.find(id).orElse(null);
        if (status == null || status.state() != RequestStatus.State.WAITING) {
            return Optional.empty();
        }
        List<OfferStatus> offers;
        try {
            offers = market.offers();
        } catch (MarketException e) {
            return Optional.of(e.getMessage());
        }
        if (offers.isEmpty()) {
            return Optional.of("No member shares capacity.");
        }
        Optional<String> kind = status.job().map(Job::kind);
        List<Offer> candidates = offers.stream()
                .filter(offer -> kind.map(offer.jobKinds()::contains).orElse(true))
                .map(offer -> Offer.of(offer.provider(), offer.terms()))
                .toList();
        if (candidates.isEmpty()) {
            throw unknownKind(kind.orElseThrow(), offers);
        }
        Instant now = market.clock.instant();
        var waiting = WaitingRequest.of(id, market.host.id(), status.request(), now);
        return Optional.of(Explanation.of(waiting, candidates, now))
                .filter(Explanation::impossible)
                .map(why -> why.text(market::name));
    }

    private static MarketException unknownKind(String kind, List<OfferStatus> offers) {
        List<String> kinds = offers.stream()
                .flatMap(offer -> offer.jobKinds().stream())
                .distinct()
                .sorted()
                .toList();
        String hint = kinds.isEmpty()
                ? "A provider runs a job in a bundle that it has loaded, and none has one."
                : "The offers run %s.%s".formatted(String.join(", ", kinds), Suggestions.didYouMean(kind, kinds));
        return new MarketException("No member that shares capacity runs jobs of the kind %s. %s".formatted(kind, hint));
    }
}
