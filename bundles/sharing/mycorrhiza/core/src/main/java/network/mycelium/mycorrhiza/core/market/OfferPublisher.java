package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Receipt;
import network.mycelium.mycorrhiza.core.market.context.ReceiptBook;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.support.rate.Backoff;

/// Sends this node's offer, decisions and receipts to the broker, and to any fallback broker that solicits them.
/// Each announcement is repeated until the broker acknowledges it.
final class OfferPublisher {
    /// How often an unchanged offer is announced, in milliseconds.
    static final long REFRESH = 300_000;

    private static final Backoff RETRIES = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));

    private final NodeContext node;
    private final ReceiptBook receipts;
    private final Supplier<Optional<Wire.OfferState>> offer;
    private final long session;
    private final Map<PeerId, Feed> feeds = new LinkedHashMap<>();
    private long sequence;

    /// What one broker still lacks. The values are the first announcement that carried each item, or [#UNSENT].
    private final class Feed {
        private static final long UNSENT = Long.MAX_VALUE;

        private final PeerId broker;
        private final Timers.Timer timer = node.timers.timer(this::announce);
        private final SequencedMap<Wire.Decision, Long> decisions = new LinkedHashMap<>();
        private final Map<Receipt.Pair, Long> pairs = new LinkedHashMap<>();
        private long epoch;
        private long check;
        private long lastSent;
        private boolean changed;
        private boolean sharing;
        private Duration retry = Duration.ZERO;

        Feed(PeerId broker) {
            this.broker = broker;
            resendReceipts();
        }

        void resendReceipts() {
            receipts.pairs().forEach(pair -> pairs.put(pair, UNSENT));
            change();
        }

        void change() {
            changed = true;
            timer.soon();
        }

        void setEpoch(long current) {
            if (epoch != 0 && epoch != current) {
                resendReceipts();
            }
            epoch = current;
        }

        void announce() {
            lastSent = ++sequence;
            Wire.Announce.Builder announce = Wire.Announce.newBuilder()
                    .setSession(session)
                    .setSequence(lastSent)
                    .setCheck(check)
                    .addAllDecisions(decisions.keySet());
            offer.get().ifPresent(announce::setOffer);
            pairs.keySet().retainAll(receipts.pairs());
            decisions.replaceAll((_, first) -> Math.min(first, lastSent));
            for (Receipt.Pair pair :
                    pairs.keySet().stream().limit(WireValues.MAX_RECEIPTS).toList()) {
                announce.addReceipts(receipts.latest(pair).signed());
                pairs.merge(pair, lastSent, Math::min);
            }
            node.send(broker, NodeContext.message().setAnnounce(announce));
            retry = RETRIES.next(changed ? Duration.ZERO : retry);
            timer.after(retry.toMillis());
            sharing = announce.hasOffer();
            changed = false;
        }

        void acknowledge(long acknowledged) {
            decisions.values().removeIf(first -> first <= acknowledged);
            pairs.values().removeIf(first -> first <= acknowledged);
            if (acknowledged != lastSent || changed) {
                return;
            }
            retry = Duration.ZERO;
            if (!pairs.isEmpty()) {
                change();
            } else if (sharing) {
                timer.after(REFRESH);
            } else {
                timer.cancel();
            }
        }
    }

    OfferPublisher(NodeContext node, ReceiptBook receipts, Supplier<Optional<Wire.OfferState>> offer) {
        this.node = node;
        this.receipts = receipts;
        this.offer = offer;
        this.session = node.ports.random().nextLong();
    }

    void membersChanged() {
        List.copyOf(feeds.keySet()).stream()
                .filter(broker -> !node.brokers().contains(broker))
                .forEach(this::close);
        node.brokers().stream().findFirst().ifPresent(this::feed);
    }

    void offerChanged() {
        feeds.values().forEach(Feed::change);
    }

    void receiptChanged(Receipt.Pair pair) {
        for (Feed feed : feeds.values()) {
            feed.pairs.put(pair, Feed.UNSENT);
            feed.change();
        }
    }

    void decided(PeerId broker, Wire.Decision decision) {
        Feed feed = feed(broker);
        feed.decisions.put(decision, Feed.UNSENT);
        if (feed.decisions.size() > WireValues.MAX_LIST) {
            feed.decisions.pollFirstEntry();
        }
        feed.change();
    }

    void onSolicit(PeerId broker, Wire.Solicit solicit) {
        if (node.brokers().contains(broker)) {
            Feed feed = feed(broker);
            feed.setEpoch(solicit.getEpoch());
            feed.check = solicit.getCheck();
            feed.change();
        }
    }

    void onAck(PeerId broker, Wire.AnnounceAck ack) {
        Feed feed = feeds.get(broker);
        if (feed == null || ack.getSequence() > feed.lastSent) {
            return;
        }
        if (ack.getEpoch() != 0) {
            feed.setEpoch(ack.getEpoch());
            feed.acknowledge(ack.getSequence());
        } else if (!node.isFirstBroker(broker) && ack.getSequence() == feed.lastSent && !feed.changed) {
            close(broker);
        }
    }

    /// Announces at once, without waiting for the next tick.
    void flush() {
        feeds.values().forEach(Feed::announce);
    }

    private Feed feed(PeerId broker) {
        return feeds.computeIfAbsent(broker, Feed::new);
    }

    private void close(PeerId broker) {
        feeds.remove(broker).timer.cancel();
    }
}
