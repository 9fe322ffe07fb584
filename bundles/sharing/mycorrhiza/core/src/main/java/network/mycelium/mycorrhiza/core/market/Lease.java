package network.mycelium.mycorrhiza.core.market;

import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.GrantEvent;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.Price;

/// The provider's side of one grant.
final class Lease {
    private final NodeContext node;
    private final ReceiptAuditor auditor;

    final String id;
    final Wire.Reserved reserved;
    final PeerId requester;
    final Amounts amounts;
    final long reservedAt;
    final Timers.Timer timer;
    boolean active;
    Optional<Job> job = Optional.empty();
    long duration;
    long since;
    long renewedAt;
    long grace;
    int renewals;
    boolean disconnected;

    Lease(
            NodeContext node,
            ReceiptAuditor auditor,
            Wire.Reserved reserved,
            PeerId requester,
            Amounts amounts,
            Consumer<Lease> onTimer) {
        this.node = node;
        this.auditor = auditor;
        this.reservedAt = node.now();
        this.timer = node.timers.timer(() -> onTimer.accept(this));
        this.id = reserved.getAssignment().getGrant();
        this.reserved = reserved;
        this.requester = requester;
        this.amounts = amounts;
        this.duration = reserved.getAssignment().getDuration();
    }

    String request() {
        return reserved.getAssignment().getRequest();
    }

    long until() {
        return (active ? since : node.now()) + duration;
    }

    Grant view(Grant.State state, String reason) {
        long until = state == Grant.State.ACTIVE ? until() : Math.min(until(), node.now());
        return new Grant(
                id,
                request(),
                requester,
                node.self,
                amounts,
                new Price(reserved.getPrice()),
                state,
                node.timers.instant(since),
                node.timers.instant(until),
                reason);
    }

    void publish(Grant.State state, String reason) {
        boolean firstChoice = !reserved.getAssignment().getRetry();
        node.ports
                .events()
                .grantChanged(new GrantEvent(view(state, reason), GrantEvent.Side.PROVIDER, job, firstChoice));
    }

    void meter() {
        long until = Math.min(until(), node.now());
        charge(until - renewedAt);
        renewedAt = node.now();
        disconnected = false;
    }

    /// A requester that could not reach this node has given the grant up, and does not sign for its last part.
    void meterLastPart() {
        if (active && !disconnected && !node.timers.suspendedSince(renewedAt)) {
            long charged = Math.min(until(), node.now())
                    - renewedAt
                    + ProvidedGrants.shortfall(Math.min(duration, node.now() - since));
            charge(charged);
        }
    }

    private void charge(long millis) {
        if (grace > 0 && millis > HeldGrant.RENEWAL * 3 / 2) {
            auditor.awaitReceipt(requester);
        }
        auditor.used(requester, amounts, Math.max(0, millis));
    }

    long lapsesAt() {
        return renewedAt + ProvidedGrants.LEASE + grace;
    }
}
