package network.mycelium.mycorrhiza.core.market;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.auction.Auction;
import network.mycelium.mycorrhiza.core.auction.Match;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.auction.RoundInput;
import network.mycelium.mycorrhiza.core.auction.RoundResult;
import network.mycelium.mycorrhiza.core.auction.WaitingRequest;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.core.fairness.RecentUsage;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.ReportWire;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.support.protobuf.StrictParser;

/// A broker's round with all its inputs, which any member can repeat. Immutable. In a round, the ID of a request is its
/// requester's peer ID, a slash, and the requester's own ID for it.
public final class PublishedRound {
    /// Raise it with each change that gives a round another hash, match, value or bound. Otherwise a node of another
    /// release would accuse a correct broker.
    private static final int RULES = 1;

    private static final StrictParser<ReportWire.RoundRecord> PARSER =
            new StrictParser<>(ReportWire.RoundRecord.getDescriptor(), ReportWire.RoundRecord.parser());

    private final long number;
    private final RoundInput input;
    private final List<Origin> origins;
    private final Claim claim;

    /// The source of the terms of the offer with the same index.
    private record Origin(ByteString envelope, int minutesAhead) {}

    private record Claim(String inputHash, List<Match> matches, long value, long bound) {}

    private PublishedRound(long number, RoundInput input, List<Origin> origins, Claim claim) {
        this.number = number;
        this.input = input;
        this.origins = origins;
        this.claim = claim;
    }

    static PublishedRound of(long number, RoundInput input, List<KnownOffer> offers, RoundResult result) {
        List<Origin> origins = offers.stream()
                .map(offer -> new Origin(offer.signed().envelope(), offer.minutesAhead()))
                .toList();
        return new PublishedRound(
                number,
                input,
                origins,
                new Claim(result.inputHash(), result.matches(), result.value(), result.bound()));
    }

    /// Counts from 1 for each broker.
    public long number() {
        return number;
    }

    /// The inputs, with times by the broker's clock.
    public RoundInput input() {
        return input;
    }

    /// The hash of the inputs, as the broker states it.
    public String inputHash() {
        return claim.inputHash();
    }

    /// The matches, as the broker states them.
    public List<Match> matches() {
        return claim.matches();
    }

    /// The value of the matches, as the broker states it.
    public long value() {
        return claim.value();
    }

    /// The upper bound for the value of any matching, as the broker states it.
    public long bound() {
        return claim.bound();
    }

    int size() {
        return input.offers().size() + input.requests().size();
    }

    /// Repeats the round. Any thread may call it.
    ///
    /// @return a sentence for each difference from the broker's statement; empty if the round is correct
    public List<String> check() {
        RoundResult repeated = Auction.run(input);
        List<String> differences = new ArrayList<>();
        if (!repeated.inputHash().equals(inputHash())) {
            differences.add("The inputs have the hash %s, not %s.".formatted(repeated.inputHash(), inputHash()));
        }
        if (!repeated.matches().equals(matches())) {
            differences.add("The inputs give other matches.");
        }
        if (repeated.value() != value()) {
            differences.add("The value is %s, not %s.".formatted(repeated.value(), value()));
        }
        if (repeated.bound() != bound()) {
            differences.add("The bound is %s, not %s.".formatted(repeated.bound(), bound()));
        }
        return differences;
    }

    /// Encodes the round for another member. Any thread may call it.
    public byte[] toBytes() {
        Instant now = input.now();
        ReportWire.RoundRecord.Builder out = ReportWire.RoundRecord.newBuilder()
                .setRules(RULES)
                .setNumber(number)
                .setClock(now.toEpochMilli())
                .setInputHash(inputHash())
                .setValue(value())
                .setBound(bound())
                .addAllKeepingTurn(new TreeSet<>(input.keepingTurn()));
        for (int i = 0; i < origins.size(); i++) {
            out.addOffers(write(input.offers().get(i), origins.get(i)));
        }
        input.requests()
                .forEach(request -> out.addRequests(ReportWire.RoundRequest.newBuilder()
                        .setId(request.id())
                        .setRequester(WireValues.write(request.requester()))
                        .setNeed(WireValues.write(request.request(), now))
                        .setWaited(age(request.since()))
                        .addAllRefusedBy(WireValues.write(new TreeSet<>(request.refusedBy())))));
        new TreeMap<>(input.usage())
                .forEach((member, usage) -> out.addUsage(ReportWire.RoundUsage.newBuilder()
                        .setMember(WireValues.write(member))
                        .setUsed(WireValues.write(usage.used()))
                        .setGiven(WireValues.write(usage.given()))
                        .setAge(age(usage.asOf()))));
        new TreeMap<>(input.groups())
                .forEach((member, group) -> out.addGroups(ReportWire.RoundGroup.newBuilder()
                        .setMember(WireValues.write(member))
                        .setGroup(WireValues.write(group))));
        matches()
                .forEach(match -> out.addMatches(ReportWire.RoundMatch.newBuilder()
                        .setId(match.requestId())
                        .setRequester(WireValues.write(match.requester()))
                        .setProvider(WireValues.write(match.provider()))
                        .setDuration(-age(match.window().end()))
                        .setCost(match.cost())));
        return out.build().toByteArray();
    }

    private ReportWire.RoundOffer write(Offer offer, Origin origin) {
        return ReportWire.RoundOffer.newBuilder()
                .setState(Wire.OfferState.newBuilder()
                        .setSignedTerms(origin.envelope())
                        .setAvailability(WireValues.write(offer.status()))
                        .setInUse(WireValues.write(offer.inUse()))
                        .addAllHoldings(offer.bookings().stream()
                                .map(one -> WireValues.write(one, input.now()))
                                .toList()))
                .setMinutesAhead(origin.minutesAhead())
                .setQuality(offer.quality())
                .setSinceMatched(age(offer.lastMatched()))
                .build();
    }

    private long age(Instant time) {
        return input.now().toEpochMilli() - time.toEpochMilli();
    }

    /// Decodes a round, and verifies that each provider signed its offer's terms. The caller limits the number of
    /// bytes.
    ///
    /// @throws IllegalArgumentException if the bytes are not a valid round of this release, or an offer is forged
    public static PublishedRound parse(byte[] bytes, Envelopes envelopes) {
        ReportWire.RoundRecord in = PARSER.parse(bytes);
        WireValues.require(
                in.getRules() == RULES,
                "The round follows version %s of the rules, and this node has version %s. "
                                .formatted(in.getRules(), RULES)
                        + "Check it on a node of the broker's release.");
        Instant now = Instant.ofEpochMilli(WireValues.millis(in.getClock()));
        Map<PeerId, RecentUsage> usage = new HashMap<>();
        in.getUsageList()
                .forEach(one -> usage.put(
                        WireValues.peer(one.getMember()),
                        new RecentUsage(
                                WireValues.read(one.getUsed()),
                                WireValues.read(one.getGiven()),
                                ago(now, one.getAge()))));
        Map<PeerId, PeerId> groups = new HashMap<>();
        in.getGroupsList()
                .forEach(one -> groups.put(WireValues.peer(one.getMember()), WireValues.peer(one.getGroup())));
        var input = new RoundInput(
                now,
                in.getOffersList().stream()
                        .map(offer -> read(offer, now, envelopes))
                        .toList(),
                in.getRequestsList().stream().map(request -> read(request, now)).toList(),
                usage,
                groups,
                Set.copyOf(in.getKeepingTurnList()));
        List<Origin> origins = in.getOffersList().stream()
                .map(offer -> new Origin(offer.getState().getSignedTerms(), offer.getMinutesAhead()))
                .toList();
        List<Match> matches =
                in.getMatchesList().stream().map(match -> read(match, now)).toList();
        var claim = new Claim(WireValues.reason(in.getInputHash()), matches, in.getValue(), in.getBound());
        return new PublishedRound(in.getNumber(), input, origins, claim);
    }

    private static Offer read(ReportWire.RoundOffer in, Instant now, Envelopes envelopes) {
        SignedTerms signed = SignedTerms.verify(in.getState().getSignedTerms(), envelopes);
        KnownOffer state = KnownOffer.read(signed, in.getState(), now);
        return new Offer(
                signed.provider(),
                signed.shifted(in.getMinutesAhead()),
                state.status(),
                state.inUse(),
                state.bookings(),
                in.getQuality(),
                ago(now, in.getSinceMatched()));
    }

    private static WaitingRequest read(ReportWire.RoundRequest in, Instant now) {
        return new WaitingRequest(
                WireValues.reason(in.getId()),
                WireValues.peer(in.getRequester()),
                WireValues.read(in.getNeed(), now),
                ago(now, in.getWaited()),
                WireValues.peers(in.getRefusedByList()));
    }

    private static Match read(ReportWire.RoundMatch in, Instant now) {
        return new Match(
                WireValues.reason(in.getId()),
                WireValues.peer(in.getRequester()),
                WireValues.peer(in.getProvider()),
                new Window(now, now.plusMillis(WireValues.millis(in.getDuration()))),
                in.getCost());
    }

    private static Instant ago(Instant now, long age) {
        WireValues.millis(Math.abs(age));
        return now.minusMillis(age);
    }
}
