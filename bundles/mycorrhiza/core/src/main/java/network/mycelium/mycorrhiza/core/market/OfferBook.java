package network.mycelium.mycorrhiza.core.market;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.support.rate.Backoff;

/// The offers that a broker has received. It solicits every member that it has not heard from.
final class OfferBook {
    /// An offer that missed two refreshes is solicited again.
    private static final long LIFETIME = OfferPublisher.REFRESH * 5 / 2;

    private static final Backoff SOLICITS = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));

    private final NodeContext node;
    private final long epoch;
    private final Runnable changed;
    private final Map<PeerId, Source> sources = new LinkedHashMap<>();

    /// The last offers of members that left. They may return, so a request that fits one of them is not refused.
    private final SequencedMap<PeerId, KnownOffer> departed = new LinkedHashMap<>();

    private final class Source {
        private final PeerId member;
        private final Timers.Timer timer = node.timers.timer(this::solicit);
        private Duration retry = Duration.ZERO;
        private boolean heard;
        private long session;
        private long sequence;
        private KnownOffer offer;

        Source(PeerId member) {
            this.member = member;
            timer.soon();
        }

        void solicit() {
            if (heard) {
                forgetOffer();
                heard = false;
            }
            node.send(
                    member,
                    NodeContext.message().setSolicit(Wire.Solicit.newBuilder().setEpoch(epoch)));
            retry = SOLICITS.next(retry);
            timer.after(retry.toMillis());
        }

        void forgetOffer() {
            if (offer != null) {
                departed.putLast(member, offer);
                if (departed.size() > WireValues.MAX_LIST) {
                    departed.pollFirstEntry();
                }
            }
            offer = null;
            changed.run();
        }
    }

    OfferBook(NodeContext node, long epoch, Runnable changed) {
        this.node = node;
        this.epoch = epoch;
        this.changed = changed;
    }

    void membersChanged() {
        for (Source source : List.copyOf(sources.values())) {
            if (!node.isMember(source.member)) {
                sources.remove(source.member);
                source.timer.cancel();
                source.forgetOffer();
            }
        }
        node.members().keySet().forEach(member -> sources.computeIfAbsent(member, Source::new));
    }

    /// @return false if the member has exceeded its rate, so that the announcement was dropped
    boolean update(PeerId member, Wire.Announce announce) {
        Source source = sources.get(member);
        if (source.heard && source.session == announce.getSession() && announce.getSequence() <= source.sequence) {
            return true;
        }
        if (announce.hasOffer()) {
            ByteString envelope = announce.getOffer().getSignedTerms();
            boolean verified =
                    source.offer != null && source.offer.signed().envelope().equals(envelope);
            if (!verified && !node.mayVerify(member, 1)) {
                return false;
            }
            SignedTerms signed =
                    verified ? source.offer.signed() : SignedTerms.verify(envelope, node.ports.envelopes());
            WireValues.require(signed.provider().equals(member), "Another member signed the offer.");
            source.offer = KnownOffer.read(signed, announce.getOffer(), node.timers.instant());
            source.timer.after(LIFETIME);
        } else {
            source.offer = null;
            source.timer.cancel();
        }
        departed.remove(member);
        source.heard = true;
        source.retry = Duration.ZERO;
        source.session = announce.getSession();
        source.sequence = announce.getSequence();
        changed.run();
        return true;
    }

    boolean heardAll() {
        return sources.values().stream().allMatch(source -> source.heard);
    }

    List<KnownOffer> offers() {
        return sources.values().stream()
                .map(source -> source.offer)
                .filter(Objects::nonNull)
                .toList();
    }

    Collection<KnownOffer> departed() {
        return departed.values();
    }

    void close() {
        sources.values().forEach(source -> source.timer.cancel());
    }
}
