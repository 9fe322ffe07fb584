package network.mycelium.capsules.provider.job;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.core.job.SlotShape;
import network.mycelium.capsules.core.job.wire.QueueRecord;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.OutputSink;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// The state of one job of this node, and the means to wait for its changes. Thread-safe.
final class QueuedJob {
    private static final int MAX_NOTES = 100;
    private static final int MAX_LIVE_BYTES = 1 << 20;
    private static final int CHUNK_OVERHEAD = 64;

    final Capsule capsule;
    final JobBody body;
    final boolean cache;
    final Optional<String> grant;
    final ContentPins.Holding holding;

    private final Set<String> architectures;
    private final Map<String, EndedTask> ended = new TreeMap<>();
    private final Map<String, List<PeerId>> running = new HashMap<>();
    private final Deque<Note> notes = new ArrayDeque<>();
    private final Deque<Chunk> chunks = new ArrayDeque<>();
    private List<String> names = List.of();
    private String waitsFor = "";
    private int failed;
    private int liveBytes;
    private long version;
    private boolean stopped;

    /// Null while the job is open.
    private JobEnd end;

    /// @param version of the job when it was added
    record Note(long version, String text) {}

    /// Output of a running attempt.
    ///
    /// @param offset in the attempt's output on this channel
    record Chunk(long version, long attempt, OutputSink.Channel channel, long offset, ByteString bytes) {}

    QueuedJob(
            Capsule capsule,
            boolean cache,
            Optional<String> grant,
            Set<String> architectures,
            ContentPins.Holding holding) {
        this.architectures = architectures;
        this.capsule = capsule;
        this.cache = cache;
        this.grant = grant;
        this.holding = holding;
        body = capsule.body(JobBody.class).orElseThrow();
    }

    Cid id() {
        return capsule.id();
    }

    SlotShape shape() {
        return Actions.shape(body.action()).in(grant).on(architectures);
    }

    private void changed() {
        version++;
        notifyAll();
    }

    synchronized void waitsFor(String reason) {
        waitsFor = reason;
        changed();
    }

    synchronized void planned(List<String> taskNames) {
        names = end == null ? List.copyOf(taskNames) : List.of();
        waitsFor("");
    }

    synchronized void started(String task, PeerId runner) {
        running.computeIfAbsent(task, _ -> new ArrayList<>()).add(runner);
        changed();
    }

    synchronized void stopped(String task, PeerId runner) {
        running.computeIfPresent(task, (_, runners) -> runners.remove(runner) && runners.isEmpty() ? null : runners);
    }

    synchronized void note(String text) {
        changed();
        notes.addLast(new Note(version, text));
        if (notes.size() > MAX_NOTES) {
            notes.removeFirst();
        }
    }

    /// Keeps the latest output of an attempt for those who follow the job.
    OutputSink sink(long attempt) {
        long[] offsets = new long[OutputSink.Channel.values().length];
        return (channel, bytes) -> {
            synchronized (this) {
                if (end != null) {
                    return;
                }
                changed();
                int index = channel == OutputSink.Channel.STDOUT ? 0 : 1;
                chunks.addLast(new Chunk(version, attempt, channel, offsets[index], ByteString.copyFrom(bytes)));
                offsets[index] += bytes.length;
                for (liveBytes += bytes.length + CHUNK_OVERHEAD; liveBytes > MAX_LIVE_BYTES; ) {
                    liveBytes -= chunks.removeFirst().bytes().size() + CHUNK_OVERHEAD;
                }
            }
        };
    }

    /// @return false if the task or the job had ended before
    synchronized boolean taskEnded(EndedTask task) {
        if (end != null || ended.putIfAbsent(task.status().name(), task) != null) {
            return false;
        }
        failed += task.status().state() == JobState.FAILED ? 1 : 0;
        changed();
        return true;
    }

    /// @return false if it had ended before
    synchronized boolean end(JobEnd how) {
        if (end != null) {
            return false;
        }
        end = how;
        names = List.of();
        chunks.clear();
        changed();
        return true;
    }

    /// Ends all waits, because the queue stops.
    synchronized void stop() {
        stopped = true;
        changed();
    }

    synchronized Optional<JobEnd> ending() {
        return Optional.ofNullable(end);
    }

    synchronized boolean isOpen() {
        return end == null;
    }

    synchronized boolean isComplete() {
        return ended.size() >= names.size();
    }

    synchronized long version() {
        return version;
    }

    /// Waits until a condition on this job is true.
    ///
    /// @return false if the timeout passed first
    /// @throws JobException if the queue stops first
    synchronized boolean await(BooleanSupplier condition, Duration timeout) throws JobException, InterruptedException {
        long start = System.nanoTime();
        long nanos = TimeUnit.NANOSECONDS.convert(timeout);
        while (!condition.getAsBoolean()) {
            long left = nanos - (System.nanoTime() - start);
            if (stopped) {
                throw new JobException("The component jobs has stopped. Job %s resumes when it starts again."
                        .formatted(Capsules.brief(id())));
            }
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    synchronized List<Note> notesAfter(long seen) {
        return notes.stream().filter(note -> note.version() > seen).toList();
    }

    synchronized List<Chunk> chunksAfter(long seen) {
        return chunks.reversed().stream()
                .takeWhile(chunk -> chunk.version() > seen)
                .toList()
                .reversed();
    }

    synchronized List<EndedTask> endedTasks() {
        return List.copyOf(ended.values());
    }

    synchronized Optional<EndedTask> endedTask(String name) {
        return Optional.ofNullable(ended.get(name));
    }

    /// The names of the tasks in order; after the job's end, of those that have ended.
    synchronized List<String> taskNames() {
        return names.isEmpty() ? List.copyOf(ended.keySet()) : names;
    }

    synchronized TaskStatus task(String name) {
        List<PeerId> runners = running.getOrDefault(name, List.of());
        JobState state = runners.isEmpty() ? JobState.WAITING : JobState.RUNNING;
        return endedTask(name)
                .map(EndedTask::status)
                .orElseGet(
                        () -> new TaskStatus(name, state, runners, Optional.empty(), List.of(), List.of(), false, ""));
    }

    synchronized List<TaskStatus> tasks() {
        return taskNames().stream().map(this::task).toList();
    }

    /// @param shortage why its tasks get no capacity, if they get none
    synchronized JobStatus status(String shortage) {
        Optional<JobEnd> how = ending();
        JobState open = running.isEmpty() ? JobState.WAITING : JobState.RUNNING;
        boolean understaffed =
                running.isEmpty() || running.values().stream().anyMatch(runners -> runners.size() < body.verify());
        return new JobStatus(
                id(),
                body.name(),
                how.map(JobEnd::state).orElse(open),
                capsule.header().time(),
                how.map(JobEnd::time),
                how.map(JobEnd::tasks).orElse(Math.max(names.size(), ended.size())),
                ended.size(),
                failed,
                end == null ? OptionalInt.empty() : OptionalInt.of(end.exitCode()),
                how.flatMap(JobEnd::output),
                how.map(JobEnd::reason).orElse(waitsFor.isEmpty() && understaffed ? shortage : waitsFor));
    }

    QueueRecord submission() {
        return QueueRecord.newBuilder()
                .setType(QueueRecord.Type.SUBMITTED)
                .setJob(ByteString.copyFrom(capsule.encoded()))
                .setCache(cache)
                .setGrant(grant.orElse(""))
                .addAllArchitectures(new TreeSet<>(architectures))
                .build();
    }

    /// The records that restore this job.
    Stream<QueueRecord> records() {
        // The end is read first: the tasks cannot change after it.
        Optional<JobEnd> how = ending();
        Stream<QueueRecord> tasks = endedTasks().stream().map(task -> task.toRecord(id()));
        return Stream.concat(
                Stream.concat(Stream.of(submission()), tasks), how.map(one -> one.toRecord(id())).stream());
    }

    /// Whether its content stays pinned: it is open, or has a result to show.
    synchronized boolean keepsContent() {
        return end == null
                || (!end.cancelled()
                        && ended.values().stream()
                                .anyMatch(task -> task.status().outcome().isPresent()));
    }
}
