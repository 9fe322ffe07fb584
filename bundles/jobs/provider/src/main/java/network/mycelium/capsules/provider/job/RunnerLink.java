package network.mycelium.capsules.provider.job;

import com.google.protobuf.ByteString;
import java.io.EOFException;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.capsules.core.job.FailureKind;
import network.mycelium.capsules.core.job.wire.JobMessage;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.capsules.provider.task.TaskFailure;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;

/// The submitter's way to the runner of one task. It waits for an unreachable runner for as long as that has worked on
/// the task, and resumes on a new stream if the old one breaks. For one thread.
final class RunnerLink {
    private static final Logger LOG = System.getLogger(RunnerLink.class.getName());
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Duration CHECK = Duration.ofMillis(500);
    /// A connection that breaks sooner after a heartbeat was ended by the runner's host, and not by a timeout.
    private static final Duration SILENT = JobWire.HEARTBEAT.multipliedBy(3);

    final PeerId runner;

    private final Host host;
    private final JobMembers members;
    private final InstantSource clock;
    private final Supplier<Optional<Presence>> presence;
    private final Consumer<String> notes;
    private final ByteString attempt;
    private final Instant begun;
    private Stream stream;
    private Instant heard;
    /// A runner of an earlier release sends no heartbeats, and cannot resume.
    private boolean isResumable;

    private boolean isAway;
    private boolean hasAskedToReveal;

    /// @param notes receives sentences for the user
    RunnerLink(
            Host host,
            JobMembers members,
            InstantSource clock,
            Supplier<Optional<Presence>> presence,
            PeerId runner,
            Consumer<String> notes)
            throws IOException {
        this.host = host;
        this.members = members;
        this.clock = clock;
        this.presence = presence;
        this.runner = runner;
        this.notes = notes;
        byte[] random = new byte[JobWire.ATTEMPT_BYTES];
        RANDOM.nextBytes(random);
        this.attempt = ByteString.copyFrom(random);
        this.stream = host.open(runner, JobWire.PROTOCOL);
        this.begun = clock.instant();
        this.heard = begun;
    }

    void run(JobMessage.Builder order) throws IOException {
        stream.timeout(JobWire.TIMEOUT);
        JobWire.write(stream, order.setAttempt(attempt));
    }

    /// If the stream is broken, [#next] repeats this on a new one.
    void askToReveal() {
        hasAskedToReveal = true;
        try {
            JobWire.write(stream, JobMessage.newBuilder().setType(JobMessage.Type.REVEAL));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the runner did not receive the request to reveal", e);
        }
    }

    /// The next reply that is no heartbeat. After a break, earlier replies come again.
    JobReply next() throws TaskFailure, IOException, InterruptedException {
        while (true) {
            JobReply reply;
            try {
                reply = read();
            } catch (IOException e) {
                if (!isResumable
                        || e instanceof EOFException
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                reply = resume(e);
            }
            heard = clock.instant();
            if (reply.getType() != JobReply.Type.HEARTBEAT) {
                return reply;
            }
            isResumable = true;
            if (isAway) {
                isAway = false;
                notes.accept("%s responds again.".formatted(members.name(runner)));
            }
        }
    }

    private JobReply read() throws TaskFailure, IOException {
        var in = new PushbackInputStream(stream.input());
        stream.timeout(CHECK);
        while (!begins(in)) {
            if (presence.get()
                    .filter(known -> known.state(runner) != Presence.State.ALIVE)
                    .isPresent()) {
                awaitOrGiveUp();
            }
        }
        stream.timeout(JobWire.TIMEOUT);
        return JobWire.readReply(in);
    }

    /// Only a timeout between two replies leaves the stream usable.
    private static boolean begins(PushbackInputStream in) throws IOException {
        try {
            int first = in.read();
            if (first >= 0) {
                in.unread(first);
            }
            return true;
        } catch (SocketTimeoutException _) {
            return false;
        }
    }

    private Duration silence() {
        return Duration.between(heard, clock.instant());
    }

    private void awaitOrGiveUp() throws TaskFailure {
        Duration grace = JobWire.grace(Duration.between(begun, heard));
        Duration silence = silence();
        if (silence.compareTo(SILENT) < 0) {
            return;
        }
        if (silence.compareTo(grace) >= 0) {
            throw new TaskFailure(FailureKind.TRANSIENT, "It was unreachable for %d s.".formatted(silence.toSeconds()));
        }
        if (!isAway) {
            isAway = true;
            notes.accept("%s is unreachable. The task waits for it for up to %d s."
                    .formatted(members.name(runner), grace.toSeconds()));
        }
    }

    private JobReply resume(IOException cause) throws TaskFailure, IOException, InterruptedException {
        boolean wasSilent = silence().compareTo(SILENT) >= 0;
        while (true) {
            stream.reset();
            try {
                stream = host.open(runner, JobWire.PROTOCOL);
                JobWire.write(
                        stream,
                        JobMessage.newBuilder().setType(JobMessage.Type.RESUME).setAttempt(attempt));
                if (hasAskedToReveal) {
                    askToReveal();
                }
                return read();
            } catch (IOException e) {
                if (!wasSilent
                        || (e instanceof Libp2pException known && known.kind() == Libp2pException.Kind.UNSUPPORTED)) {
                    e.addSuppressed(cause);
                    throw e;
                }
            }
            awaitOrGiveUp();
            Thread.sleep(CHECK);
        }
    }

    /// Stops the task, or releases its output.
    void close() {
        stream.close();
    }
}
