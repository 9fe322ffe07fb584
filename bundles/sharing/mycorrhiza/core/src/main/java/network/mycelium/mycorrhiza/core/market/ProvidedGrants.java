package network.mycelium.mycorrhiza.core.market;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Penalties;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.support.rate.Backoff;
import network.mycelium.support.rate.TokenBuckets;

/// The grants that this node provides, from their reservation to their end. Each holds one reservation in the
/// inventory, and has one timer that ends it.
final class ProvidedGrants {
    /// How long a reservation waits for its confirmation, in milliseconds.
    static final long RESERVATION = 20_000;

    /// How long a grant lasts without a renewal. It is longer than the requester's timeout, so a requester never counts
    /// on capacity that was released for its silence.
    static final long LEASE = 25_000;

    /// The most by which a requester can extend [#LEASE].
    static final long MAX_GRACE = 30 * 60_000;

    private static final int MAX_ENDED = 2_000;

    private final NodeContext node;
    private final ReceiptAuditor auditor;
    private final Runnable changed;
    private final Penalties unconfirmed;
    private final Penalties unsigned;
    private final Penalties slowStarts;

    /// A declined reservation is not metered, yet it takes capacity from the other members for a round.
    private final TokenBuckets<PeerId> declines =
            new TokenBuckets<>(1, 200, TimeUnit.MILLISECONDS, WireValues.MAX_LIST);

    private final SequencedMap<String, Lease> leases = new LinkedHashMap<>();
    private final SequencedMap<String, Tombstone> ended = new LinkedHashMap<>();
    private Amounts held = Amounts.NONE;

    /// Repeats the outcome to a requester that missed it.
    private record Tombstone(PeerId requester, Wire.Ended message) {}

    /// @param changed called when the free capacity or the blocked requesters change
    ProvidedGrants(NodeContext node, ReceiptAuditor auditor, Runnable changed) {
        this.node = node;
        this.auditor = auditor;
        this.changed = changed;
        this.unconfirmed =
                new Penalties(node.timers, new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(10)), changed);
        this.unsigned = new Penalties(node.timers, new Backoff(Duration.ofMinutes(1), Duration.ofHours(24)), changed);
        this.slowStarts =
                new Penalties(node.timers, new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(1)), changed);
    }

    /// What a grant that lasted this long is charged in addition. Each grant takes its capacity for at least one round.
    static long shortfall(long millis) {
        return Math.max(0, Broker.ROUND_INTERVAL - millis);
    }

    void membersChanged() {
        leases.values().forEach(lease -> lease.disconnected |= !node.isMember(lease.requester));
    }

    Amounts held() {
        return held;
    }

    int size() {
        return leases.size();
    }

    boolean knows(String grant) {
        return leases.containsKey(grant) || ended.containsKey(grant);
    }

    List<PeerId> blocked() {
        return Stream.of(unsigned, unconfirmed, slowStarts)
                .flatMap(penalties -> penalties.active().stream())
                .distinct()
                .limit(WireValues.MAX_LIST)
                .toList();
    }

    Stream<Booking> bookings() {
        Instant now = node.timers.instant();
        return leases.values().stream()
                .map(lease -> new Booking(
                        lease.requester,
                        lease.amounts,
                        new Window(now, node.timers.instant(Math.max(node.now(), lease.until())))));
    }

    Stream<Grant> active() {
        return leases.values().stream().filter(lease -> lease.active).map(lease -> lease.view(Grant.State.ACTIVE, ""));
    }

    /// @return the reason for a refusal
    Optional<String> reserve(Wire.Reserved reserved, PeerId requester, Amounts amounts) {
        if (unsigned.contains(requester) || unconfirmed.contains(requester) || slowStarts.contains(requester)) {
            return Optional.of("it blocks the requester for now");
        }
        var lease = new Lease(node, auditor, reserved, requester, amounts, this::onTimer);
        Optional<String> refusal = node.ports.inventory().reserve(lease.id, requester, amounts);
        if (refusal.isEmpty()) {
            leases.put(lease.id, lease);
            held = held.plus(amounts);
            onTimer(lease);
            changed.run();
        }
        return refusal;
    }

    void onRenew(PeerId requester, Wire.Renew renew) {
        String id = WireValues.id(renew.getGrant());
        String request = WireValues.id(renew.getRequest());
        Lease lease = leases.get(id);
        if (lease == null || !lease.requester.equals(requester)) {
            Tombstone tombstone = ended.get(id);
            Wire.Ended outcome = tombstone != null && tombstone.requester().equals(requester)
                    ? tombstone.message()
                    : Wire.Ended.newBuilder()
                            .setGrant(id)
                            .setRequest(request)
                            .setText("The provider no longer has the grant.")
                            .build();
            node.send(requester, NodeContext.message().setEnded(outcome));
            return;
        }
        if (!lease.active) {
            confirm(lease, renew);
        } else if (renew.getNumber() > lease.renewals) {
            lease.renewals = renew.getNumber();
            lease.meter();
            audit(requester);
        }
        if (leases.containsKey(id)) {
            if (renew.getNumber() == lease.renewals) {
                lease.grace = Math.clamp(renew.getGrace(), 0, Math.clamp(lease.renewedAt - lease.since, 1, MAX_GRACE));
            }
            lease.timer.at(Math.min(lease.until(), lease.lapsesAt()));
            node.send(
                    requester,
                    NodeContext.message()
                            .setRenewed(Wire.Renewed.newBuilder()
                                    .setGrant(id)
                                    .setRequest(request)
                                    .setNumber(renew.getNumber())
                                    .setGrace(lease.grace)));
        }
    }

    private void confirm(Lease lease, Wire.Renew renew) {
        String kind = lease.reserved.getAssignment().getJobKind();
        long duration = WireValues.duration(renew.getDuration());
        lease.job = kind.isEmpty() ? Optional.empty() : Optional.of(new Job(kind, renew.getJobInput()));
        lease.duration = Math.min(lease.duration, duration);
        Amounts total = lease.amounts;
        for (Lease other : List.copyOf(leases.values())) {
            if (other.active && other.requester.equals(lease.requester)) {
                if (other.request().equals(lease.request())) {
                    lapse(other, "A newer grant serves the request.");
                } else {
                    total = total.plus(other.amounts);
                }
            }
        }
        auditor.holds(lease.requester, total);
        lease.active = true;
        lease.since = node.now();
        lease.renewedAt = node.now();
        lease.publish(Grant.State.ACTIVE, "");
    }

    void onRelease(PeerId requester, Wire.Release release) {
        Lease lease = leases.get(release.getGrant());
        if (lease == null || !lease.requester.equals(requester)) {
            return;
        }
        if (lease.active && release.getLost() && node.now() - lease.since < HeldGrant.RENEWAL) {
            // This node started too slowly for a requester of an earlier release.
            end(lease, Wire.EndCause.END_CAUSE_LAPSED, "The requester lost the grant.");
            slowStarts.add(requester);
        } else if (lease.active && release.getLost()) {
            lapse(lease, "The requester lost the grant.");
        } else {
            complete(lease, Wire.EndCause.END_CAUSE_COMPLETED, "", "The requester released the grant.");
            if (!lease.active && !declines.of(requester, node.now()).tryTake(node.now())) {
                unconfirmed.add(requester);
            }
        }
    }

    void finish(String grant, boolean succeeded, String text) {
        Lease lease = leases.get(grant);
        if (lease == null || !lease.active) {
            return;
        }
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (succeeded && bytes <= Job.MAX_BYTES) {
            complete(lease, Wire.EndCause.END_CAUSE_COMPLETED, text, "The job returned.");
        } else {
            String error = succeeded
                    ? "The job's result has %s bytes; the limit is %s.".formatted(bytes, Job.MAX_BYTES)
                    : WireValues.reason(text);
            complete(lease, Wire.EndCause.END_CAUSE_JOB_FAILED, error, "The job failed.");
        }
    }

    /// Ends the newest grants until the others fit into the amounts.
    void reclaimAbove(Amounts amounts, String reason) {
        while (!held.fitsIn(amounts)) {
            Amounts excess = held.minus(amounts);
            Lease newest = leases.reversed().values().stream()
                    .filter(lease -> !lease.amounts.min(excess).isEmpty())
                    .findFirst()
                    .orElseThrow();
            reclaim(newest, reason);
        }
    }

    /// Ends the grants whose job has none of these kinds.
    void reclaimOtherKinds(Set<String> kinds) {
        for (Lease lease : List.copyOf(leases.values())) {
            String kind = lease.reserved.getAssignment().getJobKind();
            if (!kind.isEmpty() && !kinds.contains(kind)) {
                reclaim(lease, "The provider no longer runs jobs of the kind " + kind + ".");
            }
        }
    }

    /// Ends the grants of requesters that will sign no further receipt.
    void endWith(Predicate<PeerId> requesters, String reason) {
        leases.values().stream()
                .filter(lease -> requesters.test(lease.requester))
                .toList()
                .forEach(lease -> end(lease, Wire.EndCause.END_CAUSE_RECLAIMED, reason));
    }

    private void reclaim(Lease lease, String reason) {
        lease.meterLastPart();
        end(lease, Wire.EndCause.END_CAUSE_RECLAIMED, reason);
    }

    private void onTimer(Lease lease) {
        long now = node.now();
        if (!lease.active && now < lease.reservedAt + RESERVATION) {
            node.send(lease.requester, NodeContext.message().setReserved(lease.reserved));
            lease.timer.at(Math.min(now + NodeContext.RETRY, lease.reservedAt + RESERVATION));
        } else if (!lease.active) {
            end(lease, Wire.EndCause.END_CAUSE_LAPSED, "The reservation was not confirmed within 20 s.");
            if (blockIfAtFault(lease.requester, lease.reservedAt)) {
                node.report(
                        lease.requester, Misconduct.NOT_CONFIRMED, "It did not confirm the grant " + lease.id + ".");
            }
        } else if (now >= lease.lapsesAt()) {
            lapse(lease, "The grant was not renewed for %d s.".formatted((LEASE + lease.grace) / 1000));
        } else if (lease.job.isPresent()) {
            String reason = "The job exceeded the request's duration.";
            complete(lease, Wire.EndCause.END_CAUSE_JOB_FAILED, reason, reason);
        } else {
            complete(lease, Wire.EndCause.END_CAUSE_COMPLETED, "", "Its duration passed.");
        }
    }

    /// The time since the last renewal is not metered, so a requester that always lapses would stay first in line.
    private void lapse(Lease lease, String reason) {
        end(lease, Wire.EndCause.END_CAUSE_LAPSED, reason);
        blockIfAtFault(lease.requester, lease.renewedAt);
    }

    /// A requester is not at fault for its silence if it is unreachable, or if this node was suspended.
    private boolean blockIfAtFault(PeerId requester, long silentSince) {
        boolean atFault = !node.timers.suspendedSince(silentSince) && node.isMember(requester);
        if (atFault) {
            unconfirmed.add(requester);
        }
        return atFault;
    }

    private void audit(PeerId requester) {
        if (!auditor.exceedsCredit(requester)) {
            return;
        }
        unsigned.add(requester);
        node.report(requester, Misconduct.UNSIGNED_USE, "It used grants for 25 s without signing a receipt.");
        for (Lease lease : List.copyOf(leases.values())) {
            if (lease.requester.equals(requester)) {
                end(lease, Wire.EndCause.END_CAUSE_RECLAIMED, "The provider received no valid receipt for 25 s.");
            }
        }
        auditor.writeOff(requester);
    }

    private void complete(Lease lease, Wire.EndCause cause, String text, String reason) {
        remove(lease, cause, text, Grant.State.COMPLETED, reason);
        lease.meterLastPart();
        audit(lease.requester);
    }

    private void end(Lease lease, Wire.EndCause cause, String reason) {
        remove(lease, cause, reason, Grant.State.BROKEN, reason);
    }

    private void remove(Lease lease, Wire.EndCause cause, String text, Grant.State state, String reason) {
        leases.remove(lease.id);
        lease.timer.cancel();
        held = held.minus(lease.amounts);
        Wire.Ended.Builder outcome = Wire.Ended.newBuilder()
                .setGrant(lease.id)
                .setRequest(lease.request())
                .setCause(cause)
                .setText(text);
        if (lease.active) {
            long until = cause == Wire.EndCause.END_CAUSE_LAPSED ? lease.renewedAt : node.now();
            outcome.setServed(Math.min(lease.duration, until - lease.since));
            lease.publish(state, reason);
        }
        node.ports.inventory().release(lease.id);
        ended.put(lease.id, new Tombstone(lease.requester, outcome.build()));
        if (ended.size() > MAX_ENDED) {
            ended.pollFirstEntry();
        }
        node.send(lease.requester, NodeContext.message().setEnded(outcome));
        changed.run();
    }
}
