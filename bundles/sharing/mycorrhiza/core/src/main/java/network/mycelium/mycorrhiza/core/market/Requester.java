package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.ReceiptBook;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// The requester role: this node's requests from their creation to their end. A request has at most one grant at a
/// time, and waits again if that grant breaks.
final class Requester implements HeldGrant.Listener {
    /// The limit for the encoded size of one member's open requests.
    static final int MAX_BYTES = 2 << 20;

    private static final int MAX_ENDED = 1000;

    /// A grant that ends this much before its time counts as completed, which allows for clock drift.
    private static final long END_TOLERANCE = 1_000;

    final DemandSender demand;
    final ReceiptSigner signer;

    private final NodeContext node;
    private final Map<String, OpenRequest> open = new LinkedHashMap<>();
    private final SequencedMap<String, RequestStatus> ended = new LinkedHashMap<>();

    /// When each provider last took capacity back, unless it has completed a grant since.
    private final Map<PeerId, Long> reclaimedAt = new HashMap<>();

    private int bytes;

    Requester(NodeContext node, ReceiptBook receipts) {
        this.node = node;
        this.demand = new DemandSender(node);
        this.signer = new ReceiptSigner(node, receipts);
    }

    /// Queues the stored requests again, the oldest first.
    void restore(List<OpenRequest.Restored> stored) {
        stored.stream()
                .sorted(Comparator.comparing(one -> one.request().created))
                .forEach(one -> {
                    one.grant().ifPresent(grant -> settle(one.request(), grant));
                    add(one.request());
                });
    }

    /// The provider has metered the grant since the crash, and would count that use as unsigned.
    private void settle(OpenRequest request, OpenRequest.FormerGrant grant) {
        release(grant.provider(), grant.id());
        long unsigned = node.now() - node.timers.time(grant.meteredUntil());
        long limit = Math.min(ProvidedGrants.LEASE, request.remaining());
        signer.used(grant.provider(), request.request.amounts(), Math.clamp(unsigned, 0, limit));
        request.save(node.ports.store());
    }

    RequestStatus submit(ResourceRequest request, Optional<Job> job) throws MarketException {
        request.checkDeadline(node.timers.instant());
        if (job.isPresent() && node.isGuest(node.self)) {
            throw new MarketException(
                    "A guest cannot have a provider's bundle run a job. Use `run` with a Wasm module.");
        }
        var created = new OpenRequest(newId(), request, job, node.timers.instant());
        if (open.size() >= WireValues.MAX_LIST) {
            throw new MarketException("This node has 1,000 open requests, which is the limit. Wait, or cancel some.");
        }
        if (bytes + created.bytes > MAX_BYTES) {
            throw new MarketException("This node's open requests exceed 2 MiB. Wait, or name fewer members in them.");
        }
        created.save(node.ports.store());
        add(created);
        return publish(created.status());
    }

    private String newId() {
        String id;
        do {
            id = "r-" + HexFormat.of().toHexDigits(node.ports.random().nextInt());
        } while (open.containsKey(id) || ended.containsKey(id));
        return id;
    }

    private void add(OpenRequest request) {
        open.put(request.id, request);
        bytes += request.bytes;
        request.deadline = node.timers.timer(() -> {
            String reason = "Its deadline passed. " + request.reason;
            abandon(request, RequestStatus.State.EXPIRED, reason);
        });
        if (!request.started) {
            request.request.deadline().ifPresent(at -> request.deadline.at(node.timers.time(at)));
        }
        demand.add(request);
    }

    RequestStatus cancel(String id) throws MarketException {
        OpenRequest request = open.get(id);
        if (request != null) {
            abandon(request, RequestStatus.State.CANCELLED, "The requester cancelled it.");
        }
        return find(id).orElseThrow(() -> new MarketException(
                "This node has no request \"%s\". See `market requests`.".formatted(WireValues.reason(id))));
    }

    boolean retain(String id) {
        OpenRequest request = open.get(id);
        if (request != null) {
            request.retained = true;
        }
        return request != null;
    }

    Optional<RequestStatus> find(String id) {
        OpenRequest request = open.get(id);
        return request == null ? Optional.ofNullable(ended.get(id)) : Optional.of(request.status());
    }

    List<RequestStatus> requests() {
        return Stream.concat(ended.values().stream(), open.values().stream().map(OpenRequest::status))
                .sorted(Comparator.comparing(RequestStatus::created))
                .toList();
    }

    int openCount() {
        return open.size();
    }

    Stream<Grant> active() {
        return held().filter(HeldGrant::isActive).map(grant -> grant.view(Grant.State.ACTIVE, ""));
    }

    private Stream<HeldGrant> held() {
        return open.values().stream().map(request -> request.grant).filter(Objects::nonNull);
    }

    void membersChanged(Set<PeerId> departed) {
        demand.membersChanged();
        signer.retry(node::isMember);
        held().filter(grant -> departed.contains(grant.provider)).forEach(HeldGrant::probe);
    }

    /// Gives up the grants of these providers. Their requests wait again.
    void endWith(Predicate<PeerId> providers, String reason) {
        open.values().stream()
                .filter(request -> request.grant != null && providers.test(request.grant.provider))
                .toList()
                .forEach(request -> requeue(request, request.grant.provenMillis(), reason));
    }

    /// Releases all grants. The requests stay in the store.
    void stop() {
        demand.stop();
        for (OpenRequest request : open.values()) {
            if (request.grant != null) {
                release(request.grant.provider, request.grant.id);
                request.grant
                        .close(Grant.State.BROKEN, "The requester stopped.")
                        .ifPresent(last -> request.served +=
                                Duration.between(last.since(), last.until()).toMillis());
                request.grant = null;
                request.save(node.ports.store());
            }
        }
        signer.flush();
    }

    void onStanding(PeerId broker, Wire.Standing standing) {
        for (Wire.Place place : standing.getPlacesList()) {
            demand.acknowledge(broker, place).ifPresent(request -> {
                request.place = Math.max(0, place.getPlace());
                request.reason = WireValues.reason(place.getReason());
                request.admitted |= place.getAdmission() == Wire.Admission.ADMISSION_ADMITTED;
                if (place.getAdmission() == Wire.Admission.ADMISSION_REFUSED) {
                    onRefusal(request);
                }
            });
        }
    }

    private void onRefusal(OpenRequest request) {
        if (request.admitted) {
            demand.add(request);
        } else {
            abandon(request, RequestStatus.State.FAILED, request.reason);
        }
    }

    void onReserved(PeerId provider, Wire.Reserved reserved) {
        String grant = WireValues.id(reserved.getAssignment().getGrant());
        String id = WireValues.id(reserved.getAssignment().getRequest());
        OpenRequest request = open.get(id);
        if (request != null && holds(request, provider, grant)) {
            return;
        }
        if (request == null || request.grant != null) {
            release(provider, grant);
            demand.withdraw(id, 0);
        } else if (demand.avoided.contains(provider) || !satisfies(provider, reserved, request)) {
            release(provider, grant);
            demand.avoided.add(provider);
            demand.add(request);
        } else {
            request.admitted = true;
            request.place = 0;
            request.reason = "Waiting for " + node.name(provider) + " to start the grant.";
            request.grant = new HeldGrant(node, signer, request, provider, reserved, this);
            request.grant.send();
            signer.retry(provider::equals);
            demand.withdraw(id, request.attempt);
        }
    }

    /// Neither broker nor provider is trusted to respect the request's conditions.
    private boolean satisfies(PeerId provider, Wire.Reserved reserved, OpenRequest waiting) {
        ResourceRequest request = waiting.request;
        Wire.Assignment assignment = reserved.getAssignment();
        return request.accepts(provider)
                && !node.unwantedGuests(request).contains(provider)
                && WireValues.read(assignment.getAmounts()).equals(request.amounts())
                && assignment.getDuration() >= waiting.remaining()
                && assignment.getJobKind().equals(waiting.jobKind())
                && new Price(reserved.getPrice()).compareTo(request.maxPrice()) <= 0
                && request.selector().acceptsLabels(WireValues.labels(reserved.getLabelsList()));
    }

    void onRenewed(PeerId provider, Wire.Renewed renewed) {
        OpenRequest request = open.get(renewed.getRequest());
        if (request == null || !holds(request, provider, renewed.getGrant())) {
            release(provider, WireValues.id(renewed.getGrant()), true);
        } else if (request.grant.acknowledge(renewed)) {
            start(request);
            request.save(node.ports.store());
        }
    }

    private void start(OpenRequest request) {
        if (!request.grant.isActive()) {
            request.started = true;
            request.interruption = "";
            request.deadline.cancel();
            request.grant.activate();
            publish(request.status());
        }
    }

    void onEnded(PeerId provider, Wire.Ended end) {
        WireValues.require(end.getTextBytes().size() <= Job.MAX_BYTES, "The job's result exceeds 4 KiB.");
        long reported = WireValues.millis(end.getServed());
        OpenRequest request = open.get(end.getRequest());
        if (request == null || !holds(request, provider, end.getGrant())) {
            return;
        }
        HeldGrant grant = request.grant;
        String text = WireValues.reason(end.getText());
        long served = grant.provenMillis();
        if (end.hasServed()) {
            // The acknowledgement of the confirmation may be lost or late.
            start(request);
            served = Math.min(reported, grant.millisSinceConfirmation());
            grant.servedOnly(served);
        }
        boolean ranJob = request.job.isPresent() && end.hasServed();
        boolean completed = end.getCause() == Wire.EndCause.END_CAUSE_COMPLETED && end.hasServed();
        if (ranJob && completed) {
            finish(request, RequestStatus.State.COMPLETED, "The job returned.", Optional.of(end.getText()));
        } else if (ranJob && end.getCause() == Wire.EndCause.END_CAUSE_JOB_FAILED) {
            finish(request, RequestStatus.State.FAILED, text, Optional.empty());
        } else if (completed && served >= grant.duration - grant.duration / 1000 - END_TOLERANCE) {
            finish(request, RequestStatus.State.COMPLETED, "Its duration passed.", Optional.empty());
        } else {
            if (end.getCause() == Wire.EndCause.END_CAUSE_RECLAIMED || end.getCause() == Wire.EndCause.UNRECOGNIZED) {
                onReclaimed(grant);
            } else {
                blame(grant);
            }
            requeue(request, served, text.isEmpty() ? "The provider ended the grant early." : text);
        }
    }

    /// The owner may do this, and avoiding the provider lets other members pass. A cheap provider that always does
    /// would keep the request forever, so the second time in a row counts. Grants that end together count once.
    private void onReclaimed(HeldGrant grant) {
        Long last = reclaimedAt.put(grant.provider, node.now());
        if (last != null && node.now() - grant.millisSinceConfirmation() >= last) {
            demand.avoided.add(grant.provider);
        }
    }

    @Override
    public void unreachable(OpenRequest request) {
        HeldGrant grant = request.grant;
        release(grant.provider, grant.id, true);
        blame(grant);
        String reason = grant.wasWatching() ? "The provider did not respond." : "This node was suspended.";
        requeue(request, grant.provenMillis(), reason);
    }

    @Override
    public void elapsed(OpenRequest request) {
        release(request.grant.provider, request.grant.id);
        finish(request, RequestStatus.State.COMPLETED, "Its duration passed.", Optional.empty());
    }

    private void blame(HeldGrant grant) {
        if (!grant.wasWatching()) {
            return;
        }
        demand.avoided.add(grant.provider);
        if (grant.isActive()) {
            node.report(grant.provider, Misconduct.BROKEN_GRANT, "It lost the grant " + grant.id + ".");
        } else {
            node.report(grant.provider, Misconduct.NOT_CONFIRMED, "It did not start the grant " + grant.id + ".");
        }
    }

    private void requeue(OpenRequest request, long served, String reason) {
        HeldGrant grant = request.grant;
        grant.close(Grant.State.BROKEN, reason);
        request.grant = null;
        request.served += served;
        demand.add(request);
        if (grant.isActive()) {
            request.interruption = "Its grant on %s ended early. %s".formatted(node.name(grant.provider), reason);
            request.save(node.ports.store());
            publish(request.status());
        }
    }

    /// Ends a request on this node's own initiative.
    private void abandon(OpenRequest request, RequestStatus.State state, String reason) {
        if (request.grant == null) {
            demand.withdraw(request.id, request.attempt);
        } else {
            release(request.grant.provider, request.grant.id);
        }
        finish(request, state, reason, Optional.empty());
    }

    private void finish(OpenRequest request, RequestStatus.State state, String reason, Optional<String> result) {
        Optional<Grant> last =
                Optional.ofNullable(request.grant).flatMap(grant -> grant.close(Grant.State.COMPLETED, reason));
        if (state == RequestStatus.State.COMPLETED) {
            reclaimedAt.remove(request.grant.provider);
        }
        request.deadline.cancel();
        open.remove(request.id);
        bytes -= request.bytes;
        node.ports.store().remove(OpenRequest.PREFIX + request.id);
        RequestStatus status = request.status(state, reason, last, result);
        ended.put(request.id, status);
        if (ended.size() > MAX_ENDED) {
            ended.pollFirstEntry();
        }
        publish(status);
    }

    private static boolean holds(OpenRequest request, PeerId provider, String grant) {
        return request.grant != null && request.grant.id.equals(grant) && request.grant.provider.equals(provider);
    }

    private void release(PeerId provider, String grant) {
        release(provider, grant, false);
    }

    private void release(PeerId provider, String grant, boolean lost) {
        node.send(
                provider,
                NodeContext.message()
                        .setRelease(Wire.Release.newBuilder().setGrant(grant).setLost(lost)));
    }

    private RequestStatus publish(RequestStatus status) {
        node.ports.events().requestChanged(status);
        return status;
    }
}
