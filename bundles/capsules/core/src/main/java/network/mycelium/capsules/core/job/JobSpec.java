package network.mycelium.capsules.core.job;

import network.mycelium.libp2p.multiformats.Cid;

/// What the scheduler knows of a job.
///
/// @param verify how many members run each task
/// @param reproducible whether a differing outcome proves a fault of its runner
public record JobSpec(Cid id, SlotShape shape, int verify, int priority, boolean reproducible) {}
