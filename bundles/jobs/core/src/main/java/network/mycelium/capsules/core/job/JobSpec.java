package network.mycelium.capsules.core.job;

import network.mycelium.libp2p.multiformats.Cid;

/// What the scheduler knows of a job.
///
/// @param verify how many members run each task
/// @param reproducible whether a differing outcome proves a fault of its runner
/// @param maxGuests how many guests may take part in one task; see [Agreement#maxGuests]
public record JobSpec(Cid id, SlotShape shape, int verify, int priority, boolean reproducible, int maxGuests) {
    /// A job that no guest runs.
    public JobSpec(Cid id, SlotShape shape, int verify, int priority, boolean reproducible) {
        this(id, shape, verify, priority, reproducible, 0);
    }
}
