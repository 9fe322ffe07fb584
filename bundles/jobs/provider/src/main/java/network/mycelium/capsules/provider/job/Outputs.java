package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.util.Optional;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentTrees;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Sizes;

/// Downloads what a result names.
final class Outputs {
    private Outputs() {}

    /// Pins the content of an outcome for a job.
    ///
    /// @throws IOException also if the content exceeds the action's limits
    static void download(ContentStore content, QueuedJob job, Action action, Outcome outcome)
            throws IOException, InterruptedException {
        RunLimits limits = Actions.limits(action);
        for (Cid cid : Actions.content(outcome)) {
            long limit = outcome.output().equals(Optional.of(cid)) ? limits.fileBytes() : limits.outputBytes();
            if (ContentTrees.measure(content, cid, limit).exceeds(limit)) {
                throw new IOException(
                        "The output exceeds %s or %d entries.".formatted(Sizes.text(limit), ContentTrees.MAX_ENTRIES));
            }
            job.holding.pin(cid);
        }
    }
}
