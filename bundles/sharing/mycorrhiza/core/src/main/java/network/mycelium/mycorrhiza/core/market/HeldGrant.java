package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.GrantEvent;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.support.deadline.DelayTracker;

/// The requester's side of one grant. It confirms, renews and meters the grant, and detects a silent provider.
final class HeldGrant {
    /// The interval between renewals, in milliseconds.
    static final long RENEWAL = 10_000;

    /// The grant is lost this long, and its grace period, after the last acknowledged renewal was sent.
    private static final long TIMEOUT = 20_000;

    /// How long a provider that has left the live members has at least to prove that it is reachable.
    private static final long PROBE_TIMEOUT = 500;

    /// What happens to a grant without a message from its provider.
    interface Listener {
        void unreachable(OpenRequest request);

        void elapsed(OpenRequest request);
    }

    final String id;
    final PeerId provider;
    final long duration;

    private final NodeContext node;
    private final ReceiptSigner signer;
    private final OpenRequest open;
    private final Wire.Reserved reserved;
    private final Listener listener;
    private final Timers.Timer timer;
    private final long confirmedAt;
    private final DelayTracker delays = new DelayTracker(Duration.ofMinutes(1));
    private boolean active;
    private long since;
    private long meteredUntil;
    private long heardAt;
    private long lostAt;
    private int number;
    private boolean pending = true;
    private long firstSent;
    /// What the provider has agreed to; 0 unless the request is retained.
    private long grace;

    HeldGrant(
            NodeContext node,
            ReceiptSigner signer,
            OpenRequest open,
            PeerId provider,
            Wire.Reserved reserved,
            Listener listener) {
        this.node = node;
        this.signer = signer;
        this.open = open;
        this.provider = provider;
        this.reserved = reserved;
        this.listener = listener;
        this.id = reserved.getAssignment().getGrant();
        this.duration = open.remaining();
        this.timer = node.timers.timer(this::onTimer);
        this.confirmedAt = node.now();
        this.meteredUntil = confirmedAt;
        this.firstSent = confirmedAt;
        this.heardAt = confirmedAt;
        this.lostAt = confirmedAt + TIMEOUT;
    }

    boolean isActive() {
        return active;
    }

    /// How long the grant is known to have lasted.
    long provenMillis() {
        return active ? Math.min(duration, heardAt - since) : 0;
    }

    Instant meteredUntil() {
        return node.timers.instant(meteredUntil);
    }

    long millisSinceConfirmation() {
        return node.now() - confirmedAt;
    }

    /// Whether this node was awake since it last heard from the provider.
    boolean wasWatching() {
        return !node.timers.suspendedSince(heardAt);
    }

    void send() {
        Wire.Renew.Builder renew =
                Wire.Renew.newBuilder().setGrant(id).setRequest(open.id).setNumber(number);
        if (open.retained) {
            renew.setGrace(Math.max(1, firstSent - confirmedAt));
        }
        if (number == 0) {
            renew.setDuration(duration).setJobInput(open.job.map(Job::input).orElse(""));
        }
        node.send(provider, NodeContext.message().setRenew(renew));
        wakeAt(node.now() + NodeContext.RETRY);
    }

    /// @return whether the message acknowledged the pending confirmation or renewal
    boolean acknowledge(Wire.Renewed renewed) {
        if (!pending || renewed.getNumber() != number) {
            return false;
        }
        pending = false;
        heardAt = node.now();
        delays.record(Math.min(heardAt - firstSent, TIMEOUT), heardAt);
        grace = open.retained ? Math.clamp(renewed.getGrace(), 0, ProvidedGrants.MAX_GRACE) : 0;
        // A provider that acknowledges forever and never ends a job does not keep the request.
        lostAt = Math.min(firstSent, confirmedAt + duration + duration / 1000) + TIMEOUT + grace;
        wakeAt(firstSent + RENEWAL);
        return true;
    }

    void activate() {
        active = true;
        since = node.now();
        publish(view(Grant.State.ACTIVE, ""));
        wakeAt(firstSent + RENEWAL);
    }

    void probe() {
        if (grace == 0) {
            lostAt = Math.min(lostAt, node.now() + Math.max(PROBE_TIMEOUT, 2 * delays.bound(node.now())));
        }
        renew();
    }

    /// Stops the timer, signs for the remaining use, and returns the final view of an active grant.
    Optional<Grant> close(Grant.State state, String reason) {
        timer.cancel();
        // A grace period that ends without a response is not signed for.
        if (pending && grace > 0) {
            lostAt = Math.min(lostAt, firstSent + TIMEOUT);
        }
        // The provider meters from the confirmation, even if the request is cancelled before the acknowledgement.
        if (active || state == Grant.State.COMPLETED) {
            meter();
            signer.used(provider, open.request.amounts(), ProvidedGrants.shortfall(meteredUntil - confirmedAt));
        }
        if (!active) {
            return Optional.empty();
        }
        Grant last = view(state, reason);
        publish(last);
        return Optional.of(last);
    }

    /// Limits the metered time to what the provider served.
    void servedOnly(long millis) {
        lostAt = Math.min(lostAt, confirmedAt + millis);
    }

    Grant view(Grant.State state, String reason) {
        long until = state == Grant.State.ACTIVE ? since + duration : Math.min(since + duration, node.now());
        return new Grant(
                id,
                open.id,
                node.self,
                provider,
                open.request.amounts(),
                new Price(reserved.getPrice()),
                state,
                node.timers.instant(since),
                node.timers.instant(until),
                reason);
    }

    private void publish(Grant grant) {
        boolean firstChoice = open.attempt == 1 && !reserved.getAssignment().getRetry();
        node.ports.events().grantChanged(new GrantEvent(grant, GrantEvent.Side.REQUESTER, open.job, firstChoice));
    }

    private void onTimer() {
        if (node.now() >= endsAt() && endsAt() <= lostAt) {
            listener.elapsed(open);
        } else if (node.now() >= lostAt) {
            listener.unreachable(open);
        } else {
            renew();
        }
    }

    private void renew() {
        if (!pending) {
            pending = true;
            number++;
            firstSent = node.now();
            meter();
        }
        send();
    }

    /// The provider reports the end of a job, so only a grant without one ends by this node's clock.
    private long endsAt() {
        return active && open.job.isEmpty() ? since + duration : Long.MAX_VALUE;
    }

    private void wakeAt(long time) {
        timer.at(Math.min(time, Math.min(lostAt, endsAt())));
    }

    private void meter() {
        long until = Math.min(Math.min(node.now(), lostAt), confirmedAt + duration);
        if (until > meteredUntil) {
            signer.used(provider, open.request.amounts(), until - meteredUntil);
            meteredUntil = until;
        }
    }
}
