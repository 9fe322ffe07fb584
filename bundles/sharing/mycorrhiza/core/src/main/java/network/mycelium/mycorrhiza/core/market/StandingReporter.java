package network.mycelium.mycorrhiza.core.market;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.auction.Explanation;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.auction.WaitingRequest;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// Tells requesters their places in line and why they wait, and refuses requests that no member could ever serve.
final class StandingReporter {
    /// Changes are pushed for the oldest requests of each member. Its polls refresh the others.
    private static final int PUSHED = 16;

    private static final int BATCH_BYTES = 256 << 10;
    private static final String NEVER = "No member could ever serve it. ";

    private final NodeContext node;
    private final OfferBook book;
    private final List<KnownOffer> offers;
    private final List<Offer> roundOffers;
    private final Function<QueuedRequest, WaitingRequest> waiting;
    private final Map<String, Integer> places;
    private final boolean heardAll;
    private final long answeredCheck;
    private final boolean missesMember;
    private final Map<Question, Explanation> explanations = new HashMap<>();

    /// What an explanation depends on. A flood consists of equal requests.
    private record Question(ResourceRequest request, String jobKind, Set<PeerId> refusedBy) {}

    /// A reporter serves one pass over the queue.
    ///
    /// @param roundOffers the offers of the book, in its order
    StandingReporter(
            NodeContext node,
            OfferBook book,
            List<Offer> roundOffers,
            Function<QueuedRequest, WaitingRequest> waiting,
            Map<String, Integer> places) {
        this.node = node;
        this.book = book;
        this.offers = book.offers();
        this.roundOffers = roundOffers;
        this.waiting = waiting;
        this.places = places;
        this.heardAll = book.heardAll();
        this.answeredCheck = book.answeredCheck();
        this.missesMember = book.missesMember();
    }

    /// @param changes whether to report changes too, and not only what the member expects
    void report(RequestQueue.MemberQueue queue, boolean changes) {
        Wire.Standing.Builder standing = Wire.Standing.newBuilder();
        int index = 0;
        int bytes = 0;
        for (QueuedRequest request : queue.oldestFirst()) {
            boolean undecided = heardAll && request.admission == Wire.Admission.ADMISSION_PENDING;
            if (request.reported == null || undecided || (changes && index < PUSHED)) {
                Wire.Place place = place(request);
                if (!place.equals(request.reported)) {
                    request.reported = place;
                    standing.addPlaces(place);
                    bytes += place.getSerializedSize();
                }
            }
            if (bytes > BATCH_BYTES) {
                node.send(queue.member, NodeContext.message().setStanding(standing.build()));
                standing.clear();
                bytes = 0;
            }
            index++;
        }
        if (standing.getPlacesCount() > 0) {
            node.send(queue.member, NodeContext.message().setStanding(standing));
        }
    }

    private Wire.Place place(QueuedRequest request) {
        if (heardAll && request.admission == Wire.Admission.ADMISSION_PENDING) {
            decide(request);
        }
        boolean awaitsRefusal = request.admission == Wire.Admission.ADMISSION_PENDING && request.check != 0;
        return Wire.Place.newBuilder()
                .setId(request.id)
                .setAttempt(request.attempt)
                .setPlace(request.isInLine() && !awaitsRefusal ? places.getOrDefault(request.key, 0) : 0)
                .setReason(WireValues.reason(reason(request)))
                .setAdmission(request.admission)
                .build();
    }

    /// An offer can be on its way, so a refusal waits until every member has stated its offer after the request came.
    private void decide(QueuedRequest request) {
        if (request.matchedBefore || !isImpossible(request)) {
            request.admission = Wire.Admission.ADMISSION_ADMITTED;
        } else if (request.check == 0) {
            request.check = book.requestCheck();
        } else if (answeredCheck >= request.check && !missesMember) {
            request.admission = Wire.Admission.ADMISSION_REFUSED;
        }
    }

    private boolean isImpossible(QueuedRequest request) {
        Explanation present = explain(request);
        if (offers.isEmpty() || (present.offers() > 0 && !present.impossible())) {
            return false;
        }
        // A member may return, and a provider may load the job's executor.
        List<Offer> others = Stream.concat(
                        book.departed(), offers.stream().filter(offer -> !offer.runs(request.jobKind)))
                .map(offer -> Offer.of(offer.signed().provider(), offer.signed().terms()))
                .toList();
        return others.isEmpty() || why(waiting.apply(request), others).impossible();
    }

    private String reason(QueuedRequest request) {
        if (request.assignee != null) {
            return "Waiting for " + node.name(request.assignee) + " to reserve the capacity.";
        }
        if (offers.isEmpty()) {
            return heardAll ? "No member shares capacity." : "The broker is collecting the offers.";
        }
        if (offers.stream().noneMatch(offer -> offer.runs(request.jobKind))) {
            String text = "No member that shares capacity runs jobs of the kind " + request.jobKind + ".";
            return request.admission == Wire.Admission.ADMISSION_REFUSED
                    ? NEVER + why(waiting.apply(request), roundOffers).text(node::name) + " " + text
                    : text;
        }
        String text = explain(request).text(node::name);
        if (request.admission == Wire.Admission.ADMISSION_REFUSED) {
            return NEVER + text;
        }
        return request.refusals.active().isEmpty() ? text : text + " " + request.lastRefusal;
    }

    private Explanation explain(QueuedRequest request) {
        WaitingRequest asked = waiting.apply(request);
        return explanations.computeIfAbsent(
                new Question(request.request, request.jobKind, asked.refusedBy()),
                _ -> why(
                        asked,
                        IntStream.range(0, offers.size())
                                .filter(i -> offers.get(i).runs(request.jobKind))
                                .mapToObj(roundOffers::get)
                                .toList()));
    }

    private Explanation why(WaitingRequest request, List<Offer> among) {
        return Explanation.of(request, among, node.timers.instant());
    }
}
