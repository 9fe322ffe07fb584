package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.time.Instant;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.Penalties;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.support.rate.Backoff;

/// A member's request at a broker.
final class QueuedRequest {
    private static final Backoff REFUSALS = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    /// Identifies the request in a round. Members choose their IDs independently.
    final String key;

    final String id;
    final int attempt;
    final PeerId requester;
    final ResourceRequest request;
    final String jobKind;

    /// When the requester claims to have created it. This orders only that member's own requests.
    final Instant created;

    /// As [#created], as far as the broker believes it.
    final Instant since;

    final int bytes;

    /// The providers that refused the request recently.
    final Penalties refusals;

    /// The start of its waiting in a round; see [RequestQueue#line].
    Instant rankedSince;

    Wire.Admission admission;

    /// The check of the offers that decides on its refusal; 0 unless it seemed impossible.
    long check;

    /// The provider that it is assigned to; null while it is in line.
    PeerId assignee;

    boolean matchedBefore;
    String lastRefusal = "";

    /// What the requester was told last; null if it expects a report.
    Wire.Place reported;

    /// @param maxWaited limits the priority that the requester can claim for earlier waiting
    QueuedRequest(Timers timers, PeerId requester, String prefix, Wire.Ask ask, long maxWaited, Runnable changed) {
        this.id = WireValues.id(ask.getId());
        this.key = prefix + id;
        this.attempt = ask.getAttempt();
        this.requester = requester;
        this.request = WireValues.read(ask.getNeed(), timers.instant());
        this.jobKind = WireValues.jobKind(ask.getJobKind());
        long age = WireValues.millis(ask.getWaited());
        this.created = timers.instant().minusMillis(age);
        this.since = timers.instant().minusMillis(Math.min(maxWaited, age));
        this.rankedSince = since;
        this.bytes = OpenRequest.sizeOf(ask.getNeed());
        this.refusals = new Penalties(timers, REFUSALS, changed);
        this.admission = ask.getAdmitted() ? Wire.Admission.ADMISSION_ADMITTED : Wire.Admission.ADMISSION_PENDING;
    }

    boolean isInLine() {
        return assignee == null && admission != Wire.Admission.ADMISSION_REFUSED;
    }
}
