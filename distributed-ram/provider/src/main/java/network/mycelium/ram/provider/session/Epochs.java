package network.mycelium.ram.provider.session;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import network.mycelium.ram.Guest;
import network.mycelium.ram.Replica;
import network.mycelium.ram.core.message.Content.Run;
import network.mycelium.ram.core.message.Content.Target;
import network.mycelium.ram.provider.memory.DirtyPages;
import network.mycelium.ram.provider.memory.Linux;
import network.mycelium.ram.provider.memory.Packer;

/// Takes the state of a guest again and again, on a thread of its own: first all of it while it runs, then what
/// changed, each time in a short pause.
final class Epochs {
    private static final Logger LOG = System.getLogger(Epochs.class.getName());
    /// Bytes that are copied in a pause. What is more is packed and sent before the guest resumes.
    private static final int CAPTURE = 32 << 20;
    /// Bytes of changes from which they are sent ahead, while the guest runs.
    private static final long MANY = 16 << 20;
    /// The same before the pause in which the guest waits until the backup has all of it.
    private static final long FEW = 1 << 20;
    /// How often at most.
    private static final int AHEAD = 5;
    /// The guest runs this many times as long as it was paused for the search of dirty pages.
    private static final int RUN_PER_SEARCH = 3;

    private final PrimarySession session;
    private final Sending sending;
    private final Guest guest;
    private final Duration interval;
    private final Recent pauses = new Recent();
    private final Packer packer = new Packer();
    private final ExecutorService copier = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("pages").factory());
    private volatile Replica.Times lastPauses = new Recent().percentiles();
    private volatile String how = "";
    private volatile long dirty;
    private volatile double throttle;
    private volatile boolean isLast;
    private volatile boolean isPaused;
    /// Microseconds: when the last pause ended, and how long it searched for dirty pages.
    private long resumed;

    private long search;

    Epochs(PrimarySession session, Sending sending, Guest guest, Duration interval) {
        this.session = session;
        this.sending = sending;
        this.guest = guest;
        this.interval = interval;
    }

    void start() {
        // A platform thread: a virtual one would wait while all CPUs are busy, with the guest paused.
        Thread.ofPlatform().daemon().name("epochs of " + guest.name()).start(this::run);
    }

    private void run() {
        try (FileChannel file = FileChannel.open(guest.memory().file(), StandardOpenOption.READ);
                Arena arena = Arena.ofShared();
                copier) {
            MemorySegment memory = file.map(MapMode.READ_ONLY, 0, guest.memory().bytes(), arena);
            try (DirtyPages pages = DirtyPages.of(guest.memory(), memory)) {
                how = pages.how();
                var disk = new DiskChanges(guest.disk(), sending::addChange);
                copy(file, pages, disk);
                MemorySegment capture = arena.allocate(CAPTURE);
                ahead(
                        memory,
                        pages,
                        MANY,
                        () -> packer.pack(Target.DISK, disk.take(false), guest.disk()::read, sending::add));
                for (boolean first = true; sending.awaitTurn() && !isPaused; first = false) {
                    long begun = Linux.micros();
                    end(memory, capture, pages, disk, first);
                    if (!isLast) {
                        long period = period(interval.toNanos() / 1_000, resumed - begun, search);
                        sending.awaitDue(begun, period, () -> isLast);
                    }
                }
                while (isPaused && sending.awaitTurn()) {
                    if (sending.hasAll()) {
                        session.give();
                        return;
                    }
                    TimeUnit.MILLISECONDS.sleep(1);
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "the checkpoints of " + guest.name() + " have stopped", e);
            session.broken(e.getMessage(), guest.hasFailed());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// The time from the start of one checkpoint to the next. Comparing the pages of a large guest can take longer than
    /// the interval, and the guest would then hardly run.
    ///
    /// @param untilResumed from the start of the checkpoint to the end of its pause
    static long period(long interval, long untilResumed, long search) {
        return Math.max(interval, untilResumed + RUN_PER_SEARCH * search);
    }

    /// Epoch 0: memory is read by the file, for to touch a page that is not there would make it.
    private void copy(FileChannel file, DirtyPages pages, DiskChanges disk) throws IOException {
        pages.take();
        packer.pack(
                Target.MEMORY,
                List.of(new Run(0, guest.memory().bytes())),
                (offset, into) -> {
                    if (file.read(into, offset) < 0 || into.hasRemaining()) {
                        throw new IOException("the VM's memory ends at " + offset);
                    }
                },
                sending::add);
        packer.pack(Target.DISK, disk.take(false), guest.disk()::read, sending::add);
        sending.end(0);
    }

    private interface Step {
        void take() throws IOException, InterruptedException;
    }

    /// Sends what changed while the guest runs, and what changed meanwhile, until that is little. The backup has room
    /// for all memory twice, and the pause to come may take one half.
    ///
    /// @param each is done after each time
    private void ahead(MemorySegment memory, DirtyPages pages, long little, Step each)
            throws IOException, InterruptedException {
        long sent = 0;
        long before = Long.MAX_VALUE;
        for (int i = 0; i < AHEAD && sent < guest.memory().bytes() / 2; i++) {
            List<Run> runs = pages.take();
            sent += bytes(runs);
            packer.pack(Target.MEMORY, runs, from(memory), sending::add);
            each.take();
            // A guest that writes as fast as it is sent gains nothing from another round, and its output waits.
            if (bytes(runs) < little || bytes(runs) > before / 10 * 9) {
                return;
            }
            before = bytes(runs);
        }
    }

    private static long bytes(List<Run> runs) {
        return runs.stream().mapToLong(Run::length).sum();
    }

    private static Packer.Source from(MemorySegment memory) {
        return (offset, into) -> MemorySegment.ofBuffer(into).copyFrom(memory.asSlice(offset, into.remaining()));
    }

    private void end(MemorySegment memory, MemorySegment capture, DirtyPages pages, DiskChanges disk, boolean first)
            throws IOException, InterruptedException {
        boolean last = isLast;
        if (last && dirty > MANY) {
            ahead(memory, pages, FEW, () -> sending.awaitReceived(FEW));
        } else if (dirty > MANY) {
            packer.pack(Target.MEMORY, pages.take(), from(memory), sending::add);
        }
        long begun = System.nanoTime();
        boolean stays = false;
        List<Run> runs;
        byte[] devices;
        long mark;
        boolean fits;
        guest.pause();
        try {
            long searching = Linux.micros();
            runs = last ? pages.take() : pages.takeForCheckpoint();
            search = Linux.micros() - searching;
            dirty = bytes(runs);
            fits = dirty <= CAPTURE;
            if (first) {
                guest.output().hold();
                packer.pack(Target.DISK, disk.take(true), guest.disk()::read, sending::add);
            }
            if (!fits) {
                packer.pack(Target.MEMORY, runs, from(memory), sending::add);
            }
            devices = fits ? devicesWhileCopying(memory, runs, capture) : guest.devices();
            mark = guest.output().mark();
            sending.ending();
            throttle = sending.throttle();
            TimeUnit.NANOSECONDS.sleep((long) (throttle * interval.toNanos()));
            stays = last;
        } finally {
            if (!stays) {
                guest.resume();
            }
        }
        isPaused = stays;
        resumed = Linux.micros();
        pauses.add((System.nanoTime() - begun) / 1_000);
        lastPauses = pauses.percentiles();
        if (fits) {
            var captured = new long[1];
            packer.pack(
                    Target.MEMORY,
                    runs,
                    (offset, into) -> {
                        int length = into.remaining();
                        MemorySegment.ofBuffer(into).copyFrom(capture.asSlice(captured[0], length));
                        captured[0] += length;
                    },
                    sending::add);
        }
        packer.pack(
                Target.DEVICES,
                List.of(new Run(0, devices.length)),
                (offset, into) -> into.put(devices, (int) offset, into.remaining()),
                sending::add);
        sending.end(mark);
    }

    /// The paused guest leaves a CPU free for the copy.
    private byte[] devicesWhileCopying(MemorySegment memory, List<Run> runs, MemorySegment capture) throws IOException {
        var copied = CompletableFuture.runAsync(() -> copy(memory, runs, capture), copier);
        try {
            return guest.devices();
        } finally {
            copied.join();
        }
    }

    private static void copy(MemorySegment memory, List<Run> runs, MemorySegment capture) {
        long at = 0;
        for (Run run : runs) {
            MemorySegment.copy(memory, run.offset(), capture, at, run.length());
            at += run.length();
        }
    }

    /// The guest stays paused after the next epoch, and is given away then.
    void stopAfterNext() {
        isLast = true;
    }

    /// The process before this one may have paused it.
    void staysPaused() {
        isPaused = true;
    }

    /// The guest continues here after all.
    void resume() {
        if (isPaused) {
            try {
                guest.resume();
            } catch (IOException e) {
                LOG.log(Level.WARNING, "{0} does not resume: {1}", guest.name(), e.getMessage());
            }
        }
    }

    Replica.Times pauses() {
        return lastPauses;
    }

    long dirty() {
        return dirty;
    }

    double throttle() {
        return throttle;
    }

    String how() {
        return how;
    }
}
