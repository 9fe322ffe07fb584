package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.containers.provider.replicated.copy.ChecksumFile;
import network.mycelium.containers.provider.replicated.copy.ChecksumFile.Progress;
import network.mycelium.containers.provider.replicated.copy.ChecksumFile.Summary;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Scrubs this node's copies in the background, or on request. A scrub runs in slices, so that it resumes after a
/// restart, and keeps no copy from being removed. Thread-safe.
@Component(service = VolumeScrubs.class, immediate = true)
public final class VolumeScrubs {
    private static final Logger LOG = System.getLogger(VolumeScrubs.class.getName());
    private static final Duration PERIOD = Duration.ofMinutes(1);
    /// Extents that one slice reads.
    private static final int SLICE = 256;
    /// A scrub in the background reads at this fraction of the rate of rebuilds.
    private static final int SLOWER = 5;

    /// What a slice or a scrub did, in extents.
    private record Done(int read, int repaired) {}

    private final ReplicatedCopies copies;
    private final Supplier<Duration> interval;
    private final LongSupplier rebuildRate;
    private final InstantSource clock;
    private final Map<String, Summary> summaries = new ConcurrentSkipListMap<>();
    private final Set<String> damaged = ConcurrentHashMap.newKeySet();
    private final ReentrantLock scrubbing = new ReentrantLock(true);
    private final ControlLoop loop = ControlLoop.adaptive("volume-scrub", PERIOD, this::pass)
            .delayed()
            .on(Thread.ofPlatform().daemon());

    @Activate
    public VolumeScrubs(@Reference ReplicatedCopies copies, @Reference Volumes volumes) {
        this(copies, volumes::scrubInterval, volumes::rebuildRate, InstantSource.system());
    }

    /// @param interval zero for no scrubs in the background
    VolumeScrubs(ReplicatedCopies copies, Supplier<Duration> interval, LongSupplier rebuildRate, InstantSource clock) {
        this.copies = copies;
        this.interval = interval;
        this.rebuildRate = rebuildRate;
        this.clock = clock;
        copies.store.onDamage(name -> {
            damaged.add(name);
            loop.wake();
        });
    }

    @Activate
    public void activate() {
        loop.start();
    }

    @Deactivate
    public void deactivate() throws InterruptedException {
        loop.cancel();
        loop.join();
    }

    /// Repairs what is damaged, and runs one slice of a scrub that is due.
    Duration pass() throws IOException, InterruptedException {
        List<String> names = copies.store.names();
        summaries.keySet().retainAll(names);
        Optional<Done> slice = Optional.empty();
        for (String name : names) {
            try {
                Summary summary = summaries.containsKey(name) ? summaries.get(name) : summarize(name);
                if (damaged.remove(name) || summary.damaged() > 0) {
                    repair(name);
                }
                if (slice.isEmpty() && isDue(summary.progress()) && isComplete(name)) {
                    slice = Optional.of(slice(name, false));
                }
            } catch (IOException e) {
                LOG.log(Level.WARNING, "The scrub of {0} is retried: {1}", name, e.getMessage());
            }
        }
        return slice.map(done ->
                        Duration.ofMillis(1000L * SLOWER * done.read * CopyFile.EXTENT / rebuildRate.getAsLong()))
                .orElse(PERIOD);
    }

    private Summary summarize(String name) throws IOException {
        Summary summary = ChecksumFile.summary(copies.store.image(name).getParent());
        summaries.put(name, summary);
        return summary;
    }

    /// Also if the last one lies in the future, because the clock was wrong.
    private boolean isDue(Progress progress) {
        long every = interval.get().toMillis();
        return every > 0 && (progress.next() > 0 || Math.abs(clock.millis() - progress.finishedMillis()) >= every);
    }

    private boolean isComplete(String name) throws IOException {
        return copies.store.report(name).state().complete();
    }

    private CopyScrub scrub(String name, CopyStore.Lease lease) {
        return new CopyScrub(
                name, lease, copies.queries, copies.lastRecord(name).members());
    }

    private void repair(String name) throws IOException {
        try (CopyStore.Lease lease = copies.store.open(name, CopyStore.Purpose.READ)) {
            scrub(name, lease).repair();
            summaries.put(
                    name,
                    new Summary(lease.file.progress(), lease.file.damaged().size()));
        }
    }

    private Done slice(String name, boolean restarts) throws IOException, InterruptedException {
        scrubbing.lockInterruptibly();
        try (CopyStore.Lease lease = copies.store.open(name, CopyStore.Purpose.READ)) {
            CopyScrub scrub = scrub(name, lease);
            Progress before = lease.file.progress();
            int next = restarts ? 0 : before.next();
            int disputed = next == 0 ? 0 : before.disputed();
            if (next == 0) {
                lease.file.dropCache();
            }
            int read = 0;
            while (next < lease.file.extents()
                    && read < SLICE
                    && !Thread.currentThread().isInterrupted()) {
                int count = Math.min(CopyResponder.MAX_CHECKSUMS, lease.file.extents() - next);
                CopyScrub.Found found = scrub.verify(next, count);
                next += count;
                read += found.read();
                disputed += found.disputed();
            }
            lease.file.save(
                    next < lease.file.extents()
                            ? new Progress(before.finishedMillis(), next, disputed)
                            : new Progress(clock.millis(), 0, disputed));
            var done = new Done(read, scrub.repair());
            summaries.put(
                    name,
                    new Summary(lease.file.progress(), lease.file.damaged().size()));
            return done;
        } finally {
            scrubbing.unlock();
        }
    }

    /// Scrubs this node's copy at full speed.
    ///
    /// @return what it found, for people
    /// @throws IOException also if damage remains
    public String scrub(String name) throws IOException, InterruptedException {
        if (!copies.has(name)) {
            throw new IOException(
                    "This node has no copy of a replicated volume %s. See `volume list`.".formatted(name));
        }
        if (!isComplete(name)) {
            throw new IOException("This node's copy of %s is being rebuilt. Scrub it afterwards.".formatted(name));
        }
        Done all = slice(name, true);
        while (summaries.get(name).progress().next() > 0) {
            Done done = slice(name, false);
            all = new Done(all.read + done.read, all.repaired + done.repaired);
        }
        String told =
                "Verified %d MiB of %s on this node, and repaired %d MiB.".formatted(all.read, name, all.repaired);
        Optional<Problem> problem = problems(name, summaries.get(name)).findFirst();
        if (problem.isPresent()) {
            throw new IOException("%s But %s: %s."
                    .formatted(told, problem.get().problem(), problem.get().remedy()));
        }
        return told;
    }

    List<Problem> problems() {
        return summaries.entrySet().stream()
                .filter(one -> copies.store.has(one.getKey()))
                .flatMap(one -> problems(one.getKey(), one.getValue()))
                .toList();
    }

    private static Stream<Problem> problems(String name, Summary summary) {
        Stream.Builder<Problem> problems = Stream.builder();
        if (summary.damaged() > 0) {
            problems.add(new Problem(
                    "%d MiB of this node's copy of %s are damaged, and no reachable copy has them intact"
                            .formatted(summary.damaged(), name),
                    "bring the other copies back, or restore the volume from a backup; check this node's disk"));
        }
        if (summary.progress().disputed() > 0) {
            problems.add(new Problem(
                    "the copies of %s differ in %d MiB, and no checksum tells which is right"
                            .formatted(name, summary.progress().disputed()),
                    "bring all copies back and run `volume scrub %s`; else export each, and restore the intact one"
                            .formatted(name)));
        }
        return problems.build();
    }
}
