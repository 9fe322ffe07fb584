package network.mycelium.mycorrhiza.provider.simulate;

import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.RequestStatus;

/// What happened to one simulated request. Times are simulated milliseconds.
final class RequestTrace {
    static final long NEVER = Long.MAX_VALUE;

    final PeerId requester;
    final long created;

    /// The provider of the last grant; null before the first.
    PeerId provider;

    long firstGranted = NEVER;
    long lastGranted = NEVER;
    long ended = NEVER;
    boolean served;
    /// Whether it had a grant on a node that failed.
    boolean interrupted;

    private final long duration;
    private boolean granted;

    RequestTrace(PeerId requester, RequestStatus status) {
        this.requester = requester;
        created = status.created().toEpochMilli();
        duration = status.request().duration().toMillis();
    }

    void update(RequestStatus status, long now, Set<PeerId> failed) {
        boolean wasGranted = granted;
        granted = status.state() == RequestStatus.State.GRANTED;
        if (granted && !wasGranted) {
            provider = status.grant().map(Grant::provider).orElseThrow();
            firstGranted = Math.min(firstGranted, now);
            lastGranted = now;
        }
        interrupted |= wasGranted && failed.contains(provider);
        if (!status.state().isOpen()) {
            ended = now;
            // A grant can run out before its requester notices that the provider has failed.
            served = status.state() == RequestStatus.State.COMPLETED && !failed.contains(provider);
        }
    }

    /// The requested duration as a fraction of the time from creation to end; 0 unless it was served.
    double performance() {
        return served ? Math.min(1, (double) duration / (ended - created)) : 0;
    }
}
