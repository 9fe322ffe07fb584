package network.mycelium.capsules.job;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ProviderType;

/// The queue of the jobs that this node submits. A job survives a restart of the node, and each of its tasks runs at
/// least once. Every member can read a job's program, inputs and outputs. A thread-safe service, with or without a
/// network.
///
/// ```java
/// Cid id = jobs.submit(JobRequest.of(body)).id();
/// Optional<Cid> output = jobs.await(id, Duration.ofMinutes(5)).output();
/// ```
@ProviderType
public interface Jobs {
    /// The most tasks of one job.
    int MAX_TASKS = 10_000;

    /// Checks the program, pins the inputs, and signs and queues the job. The job is on the disk when this returns.
    /// The queue replaces the tag of an image with its digest.
    ///
    /// @throws JobException if the job cannot run, or the disk is full
    JobStatus submit(JobRequest request) throws JobException, InterruptedException;

    /// A job that is open, or that has ended and is still stored.
    Optional<JobStatus> find(Cid job);

    /// All stored jobs, the newest first.
    List<JobStatus> list();

    /// The tasks of a job, in the order of their names. A job that waits for another job has none yet.
    ///
    /// @throws JobException if the job is unknown
    List<TaskStatus> tasks(Cid job) throws JobException;

    /// Waits until a job has ended, or the timeout has passed.
    ///
    /// @return the status at that time
    /// @throws JobException if the job is unknown, or the queue stops
    JobStatus await(Cid job, Duration timeout) throws JobException, InterruptedException;

    /// Stops a job's tasks, and releases its grants and pins. A job that has ended stays as it is.
    ///
    /// @throws JobException if the job is unknown, or the disk is full
    JobStatus cancel(Cid job) throws JobException;

    /// Removes a job that has ended, and releases its pins. Its capsules stay.
    ///
    /// @throws JobException if the job is unknown or open, or an open job depends on it
    void remove(Cid job) throws JobException;
}
