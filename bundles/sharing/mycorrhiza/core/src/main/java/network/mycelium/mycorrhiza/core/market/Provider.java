package network.mycelium.mycorrhiza.core.market;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.calendar.Hours;
import network.mycelium.mycorrhiza.core.market.context.HostState;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.ReceiptBook;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.StoreWire;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.support.protobuf.StrictParser;

/// The provider role: the owner's terms, and the decision on each assignment. Only this class grants this node's
/// capacity, so no broker can cause a double grant.
final class Provider {
    static final String KEY = "offer";

    /// In thousandths of the reference.
    static final int MAX_SPEED = 1_000_000;

    /// The inventory reports no changes, so it is read at this interval while others use part of the offer.
    private static final long INVENTORY_POLL = 1_000;

    /// The interval while they use none of it.
    private static final long IDLE_INVENTORY_POLL = 30_000;

    private static final StrictParser<StoreWire.StoredOffer> STORED =
            new StrictParser<>(StoreWire.StoredOffer.getDescriptor(), StoreWire.StoredOffer.parser());

    final OfferPublisher publisher;
    final ReceiptAuditor auditor;
    final ProvidedGrants grants;

    private final NodeContext node;
    private final Timers.Timer closingTime;
    private final Timers.Timer inventoryPoll;
    private SignedTerms offer;
    private boolean paused;
    private HostState host = HostState.IDLE;
    private int speed = 1000;
    private Set<String> jobKinds = Set.of();
    private Amounts announcedInUse = Amounts.NONE;

    Provider(NodeContext node, ReceiptBook receipts) {
        this.node = node;
        this.publisher = new OfferPublisher(node, receipts, this::announcement);
        this.auditor = new ReceiptAuditor(node, receipts, publisher::receiptChanged);
        this.grants = new ProvidedGrants(node, auditor, publisher::offerChanged);
        this.closingTime = node.timers.timer(this::enforce);
        this.inventoryPoll = node.timers.timer(this::inventoryChanged);
    }

    void restore(byte[] bytes) {
        StoreWire.StoredOffer stored = STORED.parse(bytes);
        offer = SignedTerms.sign(WireValues.read(stored.getTerms()), node.ports.envelopes());
        paused = stored.getPaused();
    }

    void share(OfferTerms terms) {
        offer = SignedTerms.sign(terms, node.ports.envelopes());
        save();
    }

    void unshare() {
        offer = null;
        paused = false;
        node.ports.store().remove(KEY);
        withdraw("The owner stopped sharing.");
    }

    void stop() {
        offer = null;
        withdraw("The provider stopped.");
        publisher.flush();
    }

    private void withdraw(String reason) {
        grants.reclaimAbove(Amounts.NONE, reason);
        publisher.offerChanged();
    }

    void setPaused(boolean value) throws MarketException {
        if (offer == null) {
            throw new MarketException("This node shares nothing. Run `market share` first.");
        }
        paused = value;
        save();
    }

    private void save() {
        StoreWire.StoredOffer stored = StoreWire.StoredOffer.newBuilder()
                .setTerms(WireValues.write(offer.terms()))
                .setPaused(paused)
                .build();
        node.ports.store().put(KEY, stored.toByteArray());
        enforce();
        publisher.offerChanged();
    }

    void setHost(HostState state) {
        Offer.Status before = offer == null ? null : status();
        host = state;
        if (offer != null && status() != before) {
            enforce();
            publisher.offerChanged();
        }
    }

    void setSpeed(double relative) {
        WireValues.require(relative >= 0, "Invalid speed " + relative + ": expected 0 or more.");
        int thousandths = (int) Math.min(MAX_SPEED, Math.round(relative * 1000));
        if (thousandths != speed) {
            speed = thousandths;
            publisher.offerChanged();
        }
    }

    void setJobKinds(Set<String> kinds) {
        WireValues.require(kinds.size() <= WireValues.MAX_JOB_KINDS, "Too many job kinds: expected at most 64.");
        kinds.forEach(WireValues::jobKind);
        if (!kinds.equals(jobKinds)) {
            jobKinds = new TreeSet<>(kinds);
            grants.reclaimOtherKinds(jobKinds);
            publisher.offerChanged();
        }
    }

    void inventoryChanged() {
        if (offer != null && !inUse().equals(announcedInUse)) {
            publisher.offerChanged();
        } else if (offer != null) {
            pollInventoryLater();
        }
    }

    private void pollInventoryLater() {
        inventoryPoll.after(announcedInUse.isEmpty() ? IDLE_INVENTORY_POLL : INVENTORY_POLL);
    }

    Optional<OfferStatus> view() {
        return Optional.ofNullable(offer)
                .map(own -> new OfferStatus(node.self, own.terms(), free(), unavailable(), speed / 1000.0, jobKinds));
    }

    void onAssign(PeerId broker, Wire.Assign assign) {
        if (!node.brokers().contains(broker)) {
            return;
        }
        for (Wire.Assignment assignment : assign.getAssignmentsList()) {
            WireValues.id(assignment.getRequest());
            WireValues.duration(assignment.getDuration());
            WireValues.jobKind(assignment.getJobKind());
            if (!grants.knows(WireValues.id(assignment.getGrant()))) {
                String refusal = decide(assignment).map(WireValues::reason).orElse("");
                publisher.decided(
                        broker,
                        Wire.Decision.newBuilder()
                                .setGrant(assignment.getGrant())
                                .setRefusal(refusal)
                                .build());
            }
        }
    }

    /// @return the reason for a refusal
    private Optional<String> decide(Wire.Assignment assignment) {
        PeerId requester = WireValues.peer(assignment.getRequester());
        Amounts amounts = WireValues.read(assignment.getAmounts());
        WireValues.require(!amounts.isEmpty(), "The assignment has no amounts.");
        Optional<String> obstacle = obstacle(assignment, requester, amounts);
        if (obstacle.isPresent()) {
            return obstacle;
        }
        Wire.Reserved reserved = Wire.Reserved.newBuilder()
                .setAssignment(assignment)
                .setPrice((int) offer.terms().price().thousandths())
                .addAllLabels(WireValues.write(offer.terms().labels()))
                .build();
        Optional<String> refusal = grants.reserve(reserved, requester, amounts);
        enforce();
        return refusal;
    }

    private Optional<String> obstacle(Wire.Assignment assignment, PeerId requester, Amounts amounts) {
        if (offer == null) {
            return Optional.of("it shares nothing");
        }
        if (!unavailable().isEmpty()) {
            return Optional.of("it is " + unavailable());
        }
        if (node.now() + assignment.getDuration() > closesAt()) {
            return Optional.of("its hours end too soon");
        }
        if (!amounts.fitsIn(offer.terms().amounts().minus(grants.held())) || grants.size() >= WireValues.MAX_LIST) {
            return Optional.of("its offer is in use");
        }
        if (!assignment.getJobKind().isEmpty() && !jobKinds.contains(assignment.getJobKind())) {
            return Optional.of("it runs no jobs of this kind");
        }
        if (!assignment.getJobKind().isEmpty() && node.isGuest(requester)) {
            return Optional.of("it runs no jobs of this kind for a guest");
        }
        return node.isMember(requester) ? Optional.empty() : Optional.of("it cannot reach the requester");
    }

    /// Ends the grants that the terms no longer allow.
    private void enforce() {
        if (offer == null) {
            return;
        }
        String unavailable = unavailable();
        if (unavailable.isEmpty()) {
            grants.reclaimAbove(offer.terms().amounts(), "The owner reduced the offer.");
        } else {
            grants.reclaimAbove(Amounts.NONE, "The provider was " + unavailable + ".");
        }
        if (grants.size() > 0 && !offer.terms().hours().isAlways()) {
            closingTime.at(closesAt());
        }
    }

    private long closesAt() {
        return node.timers.time(
                Hours.window(offer.terms().hours(), node.timers.instant()).end());
    }

    private Offer.Status status() {
        if (host.maintenance()) {
            return Offer.Status.MAINTENANCE;
        }
        if (paused) {
            return Offer.Status.PAUSED;
        }
        if (host.onBattery() && offer.terms().notOnBattery()) {
            return Offer.Status.ON_BATTERY;
        }
        return host.busy() && offer.terms().whenIdle() ? Offer.Status.NOT_IDLE : Offer.Status.AVAILABLE;
    }

    private String unavailable() {
        return offer.unavailable(status(), node.timers.instant());
    }

    private Amounts free() {
        Amounts ungranted = offer.terms().amounts().minus(grants.held());
        boolean full = grants.size() >= WireValues.MAX_LIST;
        return full ? Amounts.NONE : ungranted.min(node.ports.inventory().free().withSlots(ungranted.slots()));
    }

    private Amounts inUse() {
        return offer.terms().amounts().minus(grants.held()).minus(free());
    }

    private Optional<Wire.OfferState> announcement() {
        if (offer == null) {
            return Optional.empty();
        }
        announcedInUse = inUse();
        pollInventoryLater();
        Instant now = node.timers.instant();
        return Optional.of(Wire.OfferState.newBuilder()
                .setSignedTerms(offer.envelope())
                .setAvailability(WireValues.write(status()))
                .setInUse(WireValues.write(announcedInUse))
                .addAllHoldings(grants.bookings()
                        .map(booking -> WireValues.write(booking, now))
                        .toList())
                .setClock(now.toEpochMilli())
                .setSpeed(speed)
                .addAllJobKinds(jobKinds)
                .addAllBlocked(WireValues.write(grants.blocked()))
                .build());
    }
}
