package network.mycelium.capsules.provider.job;

import java.util.List;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.libp2p.multiformats.Cid;

/// What a submitter asks of a runner.
///
/// @param parents the results whose outputs the task reads
/// @param grant the market request in whose grant the task runs; empty if the submitter has reserved its own capacity
/// @param sealed whether the runner publishes nothing until it is asked to reveal
record TaskOrder(Capsule job, TaskSpec task, List<Cid> parents, String grant, boolean sealed) {}
