package network.mycelium.mycorrhiza.core.market;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.HostState;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.core.market.context.MarketPorts;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.ReceiptBook;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.MarketStatus;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// One node's part in the market: it requests capacity, provides capacity, and acts as the broker when its turn comes.
///
/// A pure state machine that is not thread-safe. After each call, the caller reads [#nextDeadline] and calls [#tick] at
/// that time. Most messages leave in a tick, so calls that precede it share them.
public final class MarketNode {
    /// The size limit of a message.
    public static final int MAX_MESSAGE_BYTES = 1 << 20;

    /// The limit for the open requests of one member, and for the grants of one provider.
    public static final int MAX_OPEN = WireValues.MAX_LIST;

    /// A member that is not the first broker drops the role after this time without requests, in milliseconds.
    private static final long FALLBACK_IDLE = 30_000;

    private final NodeContext node;
    private final Provider provider;
    private final Requester requester;
    private final Timers.Timer resignation;
    private final List<String> corruptEntries = new ArrayList<>();
    private Broker broker;
    private boolean stopped;

    /// Restores the offer, the open requests and the receipts. The node has no broker until [#setMembers].
    public MarketNode(MarketPorts ports) {
        this.node = new NodeContext(ports, message -> handle(ports.envelopes().self(), message));
        var receipts = new ReceiptBook(ports.store());
        this.provider = new Provider(node, receipts);
        this.requester = new Requester(node, receipts);
        this.resignation = node.timers.timer(this::resignUnlessFirst);
        List<OpenRequest.Restored> requests = new ArrayList<>();
        new TreeMap<>(ports.store().load()).forEach((key, value) -> {
            try {
                if (key.equals(Provider.KEY)) {
                    provider.restore(value);
                } else if (key.startsWith(ReceiptBook.PREFIX)) {
                    receipts.restore(value);
                } else if (key.startsWith(OpenRequest.PREFIX)) {
                    requests.add(OpenRequest.restore(key.substring(OpenRequest.PREFIX.length()), value));
                }
            } catch (IllegalArgumentException e) {
                corruptEntries.add(WireValues.reason(key + ": " + e.getMessage()));
                ports.store().remove(key);
            }
        });
        requester.restore(requests);
    }

    /// The entries of the store that were corrupt and have been removed, each with its key and the error. The caller
    /// reports them.
    public List<String> corruptEntries() {
        return List.copyOf(corruptEntries);
    }

    /// Sets the live members that run the market, this node included.
    ///
    /// @param members in the order in which they act as the broker
    public void setMembers(List<MarketMember> members) {
        tick();
        if (stopped) {
            return;
        }
        Set<PeerId> departed = new HashSet<>(node.members().keySet());
        boolean wasFirst = node.isFirstBroker(node.self);
        node.setMembers(members);
        departed.removeIf(node::isMember);
        provider.publisher.membersChanged();
        provider.grants.membersChanged();
        requester.membersChanged(departed);
        if (broker != null) {
            broker.membersChanged();
        }
        if (node.isFirstBroker(node.self)) {
            actAsBroker();
        } else if (wasFirst || !node.brokers().contains(node.self)) {
            resign();
        }
    }

    /// Ends the grants between this node and a member whose membership is revoked, in both directions and without a
    /// grace period. If that is this node, its grants with all other members end.
    public void revoke(PeerId member) {
        Predicate<PeerId> affected =
                other -> !other.equals(node.self) && (other.equals(member) || member.equals(node.self));
        String reason =
                member.equals(node.self) ? "This node's membership is revoked." : "The other member is revoked.";
        provider().grants.endWith(affected, reason);
        requester.endWith(affected, reason);
    }

    /// Handles a message. An invalid one is reported as [Misconduct#INVALID_MESSAGE].
    ///
    /// @param from the sender, whom the transport has authenticated and authorised
    public void receive(PeerId from, byte[] message) {
        // After a suspension, what has expired ends before a queued message can revive it.
        tick();
        if (stopped) {
            return;
        }
        try {
            WireValues.require(message.length <= MAX_MESSAGE_BYTES, "The message exceeds 1 MiB.");
            handle(from, WireValues.MESSAGES.parse(message));
        } catch (IllegalArgumentException e) {
            node.report(from, Misconduct.INVALID_MESSAGE, WireValues.reason(String.valueOf(e.getMessage())));
        }
    }

    /// Does all that is due.
    public void tick() {
        node.timers.readClock();
        if (!stopped) {
            node.timers.fireDue();
        }
    }

    /// When [#tick] has work, which may be now; empty if only another call can create work.
    public Optional<Instant> nextDeadline() {
        return stopped ? Optional.empty() : node.timers.next();
    }

    /// Offers capacity, and replaces the earlier terms. Grants that the new terms do not allow end.
    public OfferStatus share(OfferTerms terms) {
        provider().share(terms);
        return provider.view().orElseThrow();
    }

    /// Withdraws the offer, if there is one, and ends its grants.
    public void unshare() {
        provider().unshare();
    }

    /// Ends the provided grants, and gives no further ones until [#resume].
    ///
    /// @throws MarketException if the node shares nothing
    public void pause() throws MarketException {
        provider().setPaused(true);
    }

    /// Ends a pause.
    ///
    /// @throws MarketException if the node shares nothing
    public void resume() throws MarketException {
        provider().setPaused(false);
    }

    /// Sets the host's conditions. The provided grants end if the terms exclude these conditions.
    public void setHost(HostState state) {
        provider().setHost(state);
    }

    /// Sets the measured speed of one CPU, where 1 is the reference and the default. An offer below 1 costs more.
    public void setSpeed(double speed) {
        provider().setSpeed(speed);
    }

    /// Sets the kinds of jobs that this node runs, at most 64. Grants for other kinds end.
    public void setJobKinds(Set<String> kinds) {
        provider().setJobKinds(kinds);
    }

    /// Reads the inventory again. Without this call, the node notices another user's reservation within 30 s or at
    /// the next refusal, and its release within a second.
    public void inventoryChanged() {
        provider().inventoryChanged();
    }

    /// Ends a provided grant because its job ended. Does nothing if the grant has ended already.
    ///
    /// @param text the job's result, or its error
    public void finish(String grant, boolean succeeded, String text) {
        provider().grants.finish(grant, succeeded, text);
    }

    /// Queues a request.
    ///
    /// @throws MarketException if the node has too many open requests
    /// @throws IllegalArgumentException if the deadline has passed
    public RequestStatus request(ResourceRequest request, Optional<Job> job) throws MarketException {
        return requester().submit(request, job);
    }

    /// Withdraws a request and releases its grant. A request that has ended stays as it is.
    ///
    /// @throws MarketException if the request is unknown
    public RequestStatus cancel(String request) throws MarketException {
        return requester().cancel(request);
    }

    /// Lets the grants of a request outlast silence for as long again as they have lasted.
    ///
    /// @return whether the request is open
    public boolean retain(String request) {
        return requester().retain(request);
    }

    /// Ends all grants and tells the other members. The offer and the open requests stay in the store. The node then
    /// ignores messages, and refuses changes with [IllegalStateException].
    public void stop() {
        if (!stopped) {
            requester().stop();
            provider.stop();
            resign();
            node.timers.cancelAll();
            stopped = true;
        }
    }

    /// A request of this node that is open, or among the last 1,000 that ended.
    public Optional<RequestStatus> find(String request) {
        return requester.find(request);
    }

    /// All that [#find] knows, the oldest first.
    public List<RequestStatus> requests() {
        return requester.requests();
    }

    /// The active grants that this node holds or provides. A grant to itself is listed once.
    public List<Grant> grants() {
        Stream<Grant> held =
                requester.active().filter(grant -> !grant.provider().equals(node.self));
        return Stream.concat(held, provider.grants.active()).toList();
    }

    /// The member that this node sends its requests to.
    public Optional<PeerId> broker() {
        return requester.demand.broker();
    }

    /// The broker, the own offer, and the numbers of open requests and grants.
    public MarketStatus status() {
        node.timers.readClock();
        Optional<OfferStatus> offer = provider.view();
        return new MarketStatus(broker(), requester.openCount(), offer.isPresent() ? 1 : 0, grants().size(), offer);
    }

    /// The offers, the line and the usage of all members; empty unless this node acts as a broker.
    public Optional<BrokerView> brokerView() {
        node.timers.readClock();
        return Optional.ofNullable(broker).map(Broker::view);
    }

    /// This node's last rounds as a broker, the oldest first: up to 16, of which only the newest may lack matches.
    public List<PublishedRound> rounds() {
        return broker == null ? List.of() : broker.rounds();
    }

    private Provider provider() {
        beginChange();
        return provider;
    }

    private Requester requester() {
        beginChange();
        return requester;
    }

    private void beginChange() {
        if (stopped) {
            throw new IllegalStateException("The market has stopped.");
        }
        node.timers.readClock();
    }

    private void handle(PeerId from, Wire.MarketMessage message) {
        switch (message.getBodyCase()) {
            case SOLICIT -> {
                provider.publisher.onSolicit(from, message.getSolicit());
                requester.demand.onSolicit(from, message.getSolicit());
            }
            case ANNOUNCE -> onAnnounce(from, message.getAnnounce());
            case ANNOUNCE_ACK -> provider.publisher.onAck(from, message.getAnnounceAck());
            case DEMAND -> onDemand(from, message.getDemand());
            case STANDING -> requester.onStanding(from, message.getStanding());
            case ASSIGN -> provider.onAssign(from, message.getAssign());
            case RESERVED -> requester.onReserved(from, message.getReserved());
            case RENEW -> provider.grants.onRenew(from, message.getRenew());
            case RENEWED -> requester.onRenewed(from, message.getRenewed());
            case RELEASE -> provider.grants.onRelease(from, message.getRelease());
            case ENDED -> requester.onEnded(from, message.getEnded());
            case RECEIPT -> provider.auditor.onReceipt(from, message.getReceipt());
            case COUNTERSIGNED -> requester.signer.onCountersigned(from, message.getCountersigned());
            case BODY_NOT_SET -> {
                // A later version may add messages.
            }
        }
    }

    private void onAnnounce(PeerId from, Wire.Announce announce) {
        if (broker == null) {
            node.send(
                    from,
                    NodeContext.message()
                            .setAnnounceAck(Wire.AnnounceAck.newBuilder().setSequence(announce.getSequence())));
        } else if (node.isMember(from)) {
            broker.onAnnounce(from, announce);
        }
    }

    private void onDemand(PeerId from, Wire.Demand demand) {
        if (!node.isMember(from) || !node.brokers().contains(node.self)) {
            return;
        }
        if (demand.getAsksCount() > 0) {
            actAsBroker();
        }
        if (broker != null) {
            resignation.after(FALLBACK_IDLE);
            broker.onDemand(from, demand);
        }
    }

    private void actAsBroker() {
        if (broker == null) {
            broker = new Broker(node);
        }
    }

    private void resignUnlessFirst() {
        if (!node.isFirstBroker(node.self)) {
            resign();
        }
    }

    private void resign() {
        if (broker != null) {
            broker.close();
            broker = null;
        }
    }
}
