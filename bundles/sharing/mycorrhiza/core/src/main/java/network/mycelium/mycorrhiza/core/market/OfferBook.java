package network.mycelium.mycorrhiza.core.market;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.support.rate.Backoff;

/// The offers that a broker has received. It solicits each member until that member has answered the latest check.
final class OfferBook {
    /// An offer that missed two refreshes is solicited again.
    private static final long LIFETIME = OfferPublisher.REFRESH * 5 / 2;

    /// A node that has just started or woken up does not yet know all members, so a new broker delays its checks.
    private static final Duration SETTLING = Duration.ofSeconds(3);

    /// How long a member that left with an unknown offer is expected back.
    private static final Duration ABSENCE = Duration.ofMinutes(10);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Backoff SOLICITS = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));

    private final NodeContext node;
    private final long epoch;
    private final Runnable changed;
    private final Timers.Timer nextCheck;
    private final Map<PeerId, Source> sources = new LinkedHashMap<>();

    /// What the members that left had announced. They may return, so a request that fits such an offer is not refused.
    private final SequencedMap<PeerId, Optional<KnownOffer>> departed = new LinkedHashMap<>();

    /// Starts at a random number, so that an answer to an earlier broker does not count.
    private long check;

    private long earliestCheck;

    private final class Source {
        private final PeerId member;
        private final Timers.Timer solicitation = node.timers.timer(this::solicit);
        private final Timers.Timer expiry = node.timers.timer(this::expire);
        private Duration retry = Duration.ZERO;
        private boolean heard;
        private long checked;
        private long session;
        private long sequence;
        private KnownOffer offer;

        Source(PeerId member) {
            this.member = member;
            solicitation.soon();
        }

        void solicit() {
            Wire.Solicit.Builder solicit =
                    Wire.Solicit.newBuilder().setEpoch(epoch).setCheck(check).setKnown(heard);
            node.send(member, NodeContext.message().setSolicit(solicit));
            retry = SOLICITS.next(retry);
            solicitation.after(retry.toMillis());
        }

        void expire() {
            forgetOffer();
            heard = false;
            checked = 0;
            solicitation.soon();
        }

        void forgetOffer() {
            if (heard) {
                departed.putLast(member, Optional.ofNullable(offer));
                if (departed.size() > WireValues.MAX_LIST) {
                    departed.pollFirstEntry();
                }
            }
            offer = null;
            changed.run();
        }

        void noteCheck(Wire.Announce announce) {
            if (heard && session != announce.getSession()) {
                // Sessions have no order, so this may be a late message from before a restart.
                checked = 0;
                solicitation.soon();
            } else if (announce.getCheck() <= check) {
                checked = Math.max(checked, announce.getCheck());
            }
            if (checked == check) {
                retry = Duration.ZERO;
                solicitation.cancel();
            }
        }

        void close() {
            solicitation.cancel();
            expiry.cancel();
        }
    }

    OfferBook(NodeContext node, long epoch, Runnable changed) {
        this.node = node;
        this.epoch = epoch;
        this.changed = changed;
        this.nextCheck = node.timers.timer(this::startCheck);
        this.check = (epoch >>> 32) + 1;
        this.earliestCheck = node.now() + SETTLING.toMillis();
    }

    void membersChanged() {
        for (Source source : List.copyOf(sources.values())) {
            if (!node.isMember(source.member)) {
                sources.remove(source.member);
                source.close();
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
            source.expiry.after(LIFETIME);
        } else {
            source.offer = null;
            source.expiry.cancel();
        }
        departed.remove(member);
        source.noteCheck(announce);
        source.heard = true;
        source.session = announce.getSession();
        source.sequence = announce.getSequence();
        changed.run();
        return true;
    }

    boolean isAvailable(PeerId member) {
        KnownOffer offer = sources.get(member).offer;
        return offer != null && offer.status() == Offer.Status.AVAILABLE;
    }

    boolean heardAll() {
        return sources.values().stream().allMatch(source -> source.heard);
    }

    /// Asks all members for their offers again.
    ///
    /// @return a number that [#answeredCheck] reaches when the book has every offer that exists now
    long requestCheck() {
        nextCheck.noLaterThan(earliestCheck);
        return check + 1;
    }

    /// The latest check that all members have answered.
    long answeredCheck() {
        return sources.values().stream()
                .mapToLong(source -> source.checked)
                .min()
                .orElse(0);
    }

    private void startCheck() {
        check++;
        earliestCheck = node.now() + CHECK_INTERVAL.toMillis();
        sources.values().forEach(source -> source.solicitation.soon());
    }

    List<KnownOffer> offers() {
        return sources.values().stream()
                .map(source -> source.offer)
                .filter(Objects::nonNull)
                .toList();
    }

    Stream<KnownOffer> departed() {
        return departed.values().stream().flatMap(Optional::stream);
    }

    /// Whether a member left recently without announcing to this broker, as after a failover or in a partition.
    boolean missesMember() {
        return node.departedSince(node.now() - ABSENCE.toMillis()).anyMatch(member -> !departed.containsKey(member));
    }

    void close() {
        nextCheck.cancel();
        sources.values().forEach(Source::close);
    }
}
