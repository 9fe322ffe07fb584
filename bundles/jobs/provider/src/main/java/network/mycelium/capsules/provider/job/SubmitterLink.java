package network.mycelium.capsules.provider.job;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.capsules.provider.task.OutputSink;
import network.mycelium.libp2p.Stream;

/// The runner's way to the submitter of one task. It outlasts a broken stream, and repeats its replies on the next
/// one. Thread-safe.
final class SubmitterLink {
    private static final Logger LOG = System.getLogger(SubmitterLink.class.getName());
    /// For a submitter to dial again.
    private static final Duration MIN_GRACE = Duration.ofSeconds(10);

    /// Opens when the submitter asks for the result.
    final CountDownLatch reveal;

    private final InstantSource clock;
    private final Instant begun;
    private final Stream first;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ReentrantLock sending = new ReentrantLock();
    /// Guarded by the lock.
    private final List<JobReply.Builder> replies = new ArrayList<>();
    /// Null while there is none. Changed under the monitor, as are the two fields below.
    private volatile Stream stream;
    /// Null while the submitter is there.
    private Instant absentSince;

    private Thread worker;

    SubmitterLink(Stream stream, boolean sealed, InstantSource clock) {
        this.first = stream;
        this.stream = stream;
        this.reveal = new CountDownLatch(sealed ? 1 : 0);
        this.clock = clock;
        this.begun = clock.instant();
    }

    /// Names the thread that [#end] interrupts.
    synchronized void runsOn(Thread thread) {
        worker = thread;
        if (ended.getCount() == 0) {
            thread.interrupt();
        }
    }

    /// Only the first stream gets output, which therefore has no gaps. The submitter downloads the rest.
    void output(OutputSink.Channel channel, byte[] bytes) {
        sending.lock();
        try {
            if (first.equals(stream)) {
                write(JobReply.newBuilder()
                        .setType(channel == OutputSink.Channel.STDOUT ? JobReply.Type.STDOUT : JobReply.Type.STDERR)
                        .setData(ByteString.copyFrom(bytes)));
            }
        } finally {
            sending.unlock();
        }
    }

    void send(JobReply.Builder reply) {
        sending.lock();
        try {
            replies.add(reply);
            write(reply);
        } finally {
            sending.unlock();
        }
    }

    /// Sends heartbeats until the task ends, or has its result.
    void beat() {
        try {
            while (!ended.await(JobWire.HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS)) {
                sending.lockInterruptibly();
                try {
                    // The submitter reads nothing while it waits for other runners, or downloads the output.
                    if (replies.isEmpty() || (replies.size() == 1 && reveal.getCount() == 0)) {
                        write(JobReply.newBuilder().setType(JobReply.Type.HEARTBEAT));
                    }
                } finally {
                    sending.unlock();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// A stream that fails is reset, so that its reader notices.
    private void write(JobReply.Builder reply) {
        Stream current = stream;
        if (current == null) {
            return;
        }
        try {
            JobWire.write(current, reply);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the submitter did not receive a reply", e);
            if (detach(current)) {
                current.reset();
            }
        }
    }

    void resume(Stream next) {
        Stream old = stream;
        if (old != null && detach(old)) {
            old.reset();
        }
        sending.lock();
        try {
            synchronized (this) {
                stream = next;
                absentSince = null;
            }
            write(JobReply.newBuilder().setType(JobReply.Type.HEARTBEAT));
            replies.forEach(this::write);
        } finally {
            sending.unlock();
        }
    }

    /// @return whether it was the present stream
    synchronized boolean detach(Stream broken) {
        boolean isPresent = broken.equals(stream);
        if (isPresent) {
            stream = null;
        }
        return isPresent;
    }

    /// Call it periodically.
    ///
    /// @param isReachable what the failure detector says of the submitter
    /// @return whether the submitter has been away for longer than the task waits
    synchronized boolean isAbandoned(boolean isReachable) {
        Instant now = clock.instant();
        if (isReachable && stream != null) {
            absentSince = null;
            return false;
        }
        absentSince = absentSince == null ? now : absentSince;
        return now.isAfter(absentSince.plus(MIN_GRACE).plus(JobWire.grace(Duration.between(begun, absentSince))));
    }

    /// Stops the task, and releases its output.
    synchronized void end() {
        ended.countDown();
        if (worker != null) {
            worker.interrupt();
        }
    }

    boolean hasEnded() {
        return ended.getCount() == 0;
    }

    /// Sends a last reply, unless the task was stopped by [#end].
    void refuse(JobReply.Builder reply) {
        Stream current = stream;
        if (current != null && !hasEnded()) {
            current.timeout(JobWire.TIMEOUT);
            send(reply);
        }
    }

    /// Called by the worker when it ends.
    void close() {
        ended.countDown();
        Stream current = stream;
        if (current != null) {
            current.close();
        }
    }

    /// As [#end], for a submitter that does not read.
    void abort() {
        end();
        Stream current = stream;
        if (current != null) {
            current.reset();
        }
    }
}
