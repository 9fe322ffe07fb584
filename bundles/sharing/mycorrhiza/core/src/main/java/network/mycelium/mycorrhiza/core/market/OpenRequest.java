package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.MarketPorts;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.StoreWire;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.support.protobuf.StrictParser;

/// A request of this node that is waiting or granted.
final class OpenRequest {
    static final String PREFIX = "request/";

    /// A later deadline is sent as this one, so that it is a valid date on every member's clock.
    private static final long MAX_DEADLINE = Duration.ofDays(36_500).toMillis();

    private static final StrictParser<StoreWire.StoredRequest> STORED =
            new StrictParser<>(StoreWire.StoredRequest.getDescriptor(), StoreWire.StoredRequest.parser());

    final String id;
    final ResourceRequest request;
    final Optional<Job> job;
    final Instant created;

    /// The encoded size of the request, which counts against the member's limit.
    final int bytes;

    /// The grant that is active or being confirmed; null while the request is with the broker.
    HeldGrant grant;

    /// Ends the request at its deadline.
    Timers.Timer deadline;

    /// The time that earlier grants lasted.
    long served;

    /// Whether the request ever had an active grant, which meets its deadline.
    boolean started;

    /// Whether its grants ask for a grace period.
    boolean retained;

    boolean admitted;
    int attempt;
    int place;
    String reason = "The broker has not yet responded.";

    /// Why the last grant ended early; empty if none did.
    String interruption = "";

    /// A stored request, and the grant that it had when the node ended.
    record Restored(OpenRequest request, Optional<FormerGrant> grant) {}

    /// @param meteredUntil the node has signed for no later use
    record FormerGrant(String id, PeerId provider, Instant meteredUntil) {}

    OpenRequest(String id, ResourceRequest request, Optional<Job> job, Instant created) {
        this.id = id;
        this.request = request;
        this.job = job;
        this.created = created;
        this.bytes = sizeOf(WireValues.write(request, created));
    }

    /// The size without the fields that change while a request waits.
    static int sizeOf(Wire.Need need) {
        return need.toBuilder().clearDeadline().clearDuration().build().getSerializedSize();
    }

    static Restored restore(String id, byte[] bytes) {
        StoreWire.StoredRequest stored = STORED.parse(bytes);
        Instant created = Instant.ofEpochMilli(WireValues.millis(stored.getCreated()));
        Optional<Job> job = stored.getJobKind().isEmpty()
                ? Optional.empty()
                : Optional.of(new Job(stored.getJobKind(), stored.getJobInput()));
        var open = new OpenRequest(WireValues.id(id), WireValues.read(stored.getNeed(), created), job, created);
        open.served = WireValues.millis(stored.getServed());
        open.started = stored.getStarted();
        open.admitted = true;
        if (stored.getGrant().isEmpty()) {
            return new Restored(open, Optional.empty());
        }
        var grant = new FormerGrant(
                WireValues.id(stored.getGrant()),
                WireValues.peer(stored.getProvider()),
                Instant.ofEpochMilli(WireValues.millis(stored.getMeteredUntil())));
        return new Restored(open, Optional.of(grant));
    }

    void save(MarketPorts.Store store) {
        StoreWire.StoredRequest.Builder stored = StoreWire.StoredRequest.newBuilder()
                .setCreated(created.toEpochMilli())
                .setNeed(WireValues.write(request, created))
                .setJobKind(jobKind())
                .setJobInput(job.map(Job::input).orElse(""))
                .setServed(served + (grant == null ? 0 : grant.provenMillis()))
                .setStarted(started);
        if (grant != null) {
            stored.setGrant(grant.id)
                    .setProvider(WireValues.write(grant.provider))
                    .setMeteredUntil(grant.meteredUntil().toEpochMilli());
        }
        store.put(PREFIX + id, stored.build().toByteArray());
    }

    String jobKind() {
        return job.map(Job::kind).orElse("");
    }

    /// The duration of the next grant. A job starts again, so it needs its whole time limit.
    long remaining() {
        return Math.max(1, request.duration().toMillis() - (job.isPresent() ? 0 : served));
    }

    Wire.Ask ask(Instant now) {
        Wire.Need.Builder need = WireValues.write(request, now).toBuilder().setDuration(remaining());
        if (started) {
            need.clearDeadline();
        } else if (need.hasDeadline()) {
            need.setDeadline(Math.clamp(need.getDeadline(), 0, MAX_DEADLINE));
        }
        return Wire.Ask.newBuilder()
                .setId(id)
                .setAttempt(attempt)
                .setNeed(need)
                .setJobKind(jobKind())
                .setWaited(Math.max(0, now.toEpochMilli() - created.toEpochMilli()))
                .setAdmitted(admitted)
                .build();
    }

    RequestStatus status() {
        if (grant != null && grant.isActive()) {
            Optional<Grant> active = Optional.of(grant.view(Grant.State.ACTIVE, ""));
            return status(RequestStatus.State.GRANTED, "", active, Optional.empty());
        }
        String why = interruption.isEmpty() ? reason : reason + " " + interruption;
        return new RequestStatus(
                id, request, job, RequestStatus.State.WAITING, created, place, why, Optional.empty(), Optional.empty());
    }

    RequestStatus status(RequestStatus.State state, String why, Optional<Grant> last, Optional<String> result) {
        return new RequestStatus(id, request, job, state, created, 0, why, last, result);
    }
}
