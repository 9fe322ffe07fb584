package network.mycelium.capsules.core.job;

import java.util.Optional;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// The effects of a [Scheduler]. No method blocks or calls the scheduler; each answer is a later call of the scheduler.
public interface SchedulerPorts {

    /// One run of a task on one member.
    ///
    /// @param grant the market request whose grant it uses; empty for this node's own capacity
    /// @param sealed whether the runner waits for [#reveal]
    record Assignment(long attempt, Cid job, TaskSpec task, PeerId runner, Optional<String> grant, boolean sealed) {}

    /// Requests a slot. The answer is [Scheduler#granted] or [Scheduler#denied].
    void request(long slot, JobSpec job, Placement placement);

    /// Withdraws a request, or releases its slot.
    void release(long slot);

    /// Starts an attempt. The answer is [Scheduler#committed] or [Scheduler#failed].
    void start(Assignment assignment);

    /// Requests the signed result. The answer is [Scheduler#revealed] or [Scheduler#failed].
    void reveal(long attempt);

    /// Downloads the content of an accepted outcome. The answer is [Scheduler#collected] or [Scheduler#failed].
    void collect(long attempt, Outcome outcome);

    /// Ends an attempt in any state. Each started attempt is closed once.
    void close(long attempt);

    /// Records the final state of a task.
    void ended(Cid job, TaskSpec task, TaskStatus status);

    /// @param evidence a sentence that names the capsules
    void report(PeerId runner, Conduct conduct, String evidence);

    /// Tells the user about an event of a job, in a sentence.
    void note(Cid job, String text);

    /// A member's name for display.
    String name(PeerId member);
}
