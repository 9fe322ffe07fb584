package network.mycelium.capsules.core.job;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.mycelium.libp2p.PeerId;

/// The slots that a scheduler has requested or holds.
final class SlotPool {
    /// An unused slot stays this long, so that the next task or job needs no new grant.
    static final long LINGER_MILLIS = 2_000;

    private static final int MAX_REQUESTS = 32;

    private final SchedulerPorts ports;
    private final Map<Long, Slot> all = new LinkedHashMap<>();
    private final Set<Slot> requested = new LinkedHashSet<>();
    private final Set<Slot> idle = new LinkedHashSet<>();
    private long nextId;

    SlotPool(SchedulerPorts ports) {
        this.ports = ports;
    }

    Optional<Slot> find(long id) {
        return Optional.ofNullable(all.get(id));
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /// Keeps a number of requests open for a job.
    ///
    /// @param claimed the requests that earlier jobs in line count on; this job's are added
    void demand(JobSpec job, Placement placement, int count, Set<Slot> claimed, long now) {
        int missing = count;
        for (Slot slot : requested) {
            if (missing > 0
                    && slot.shape.equals(job.shape())
                    && slot.placement.equals(placement)
                    && claimed.add(slot)) {
                slot.neededAt = now;
                missing--;
            }
        }
        for (; missing > 0 && requested.size() < MAX_REQUESTS; missing--) {
            var slot = new Slot(nextId++, job.shape(), placement, now);
            all.put(slot.id, slot);
            requested.add(slot);
            claimed.add(slot);
            ports.request(slot.id, job, placement);
        }
    }

    void granted(Slot slot, PeerId provider, Optional<String> grant, long now) {
        if (requested.remove(slot)) {
            slot.provider = provider;
            slot.grant = grant;
            slot.grantedAt = now;
            slot.neededAt = now;
            idle.add(slot);
        }
    }

    boolean hasIdle() {
        return !idle.isEmpty();
    }

    boolean hasIdle(Predicate<Slot> suitable) {
        return idle.stream().anyMatch(suitable);
    }

    Optional<Slot> take(Predicate<Slot> suitable) {
        Optional<Slot> found = idle.stream().filter(suitable).findFirst();
        found.ifPresent(idle::remove);
        return found;
    }

    /// Makes a slot idle. An old one is released, so that other members get their turn.
    void giveBack(Slot slot, long now) {
        slot.user = null;
        slot.neededAt = now;
        if (now - slot.grantedAt > Scheduler.SLOT_REUSE.toMillis()) {
            release(slot);
        } else if (all.containsKey(slot.id)) {
            idle.add(slot);
        }
    }

    void release(Slot slot) {
        if (all.remove(slot.id) != null) {
            requested.remove(slot);
            idle.remove(slot);
            ports.release(slot.id);
        }
    }

    void releaseIdle(Predicate<Slot> unwanted) {
        idle.stream().filter(unwanted).toList().forEach(this::release);
    }

    void releaseUnused(long now) {
        all.values().stream()
                .filter(slot -> slot.user == null && now - slot.neededAt >= LINGER_MILLIS)
                .toList()
                .forEach(this::release);
    }
}
