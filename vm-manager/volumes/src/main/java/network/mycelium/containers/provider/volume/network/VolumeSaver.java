package network.mycelium.containers.provider.volume.network;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.containers.volumes.Archive;
import network.mycelium.containers.volumes.TooLargeException;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Puts what a container writes to a volume of the network into the network's storage: now and then while it runs, and
/// all of it at the end. What other nodes know of is always whole.
public final class VolumeSaver {
    private static final Logger LOG = System.getLogger(VolumeSaver.class.getName());

    private final String name;
    private final Path data;
    private final Optional<byte[]> key;
    private final VolumeStore store;
    private final Needed<ContentStore> contents;
    private final VolumeClaim claim;
    private final OwnArchives own;
    private final Predicate<Cid> isCopied;
    private Thread thread;
    /// Why the last save failed; empty if it did not.
    private volatile String problem = "";
    /// Null before the first save of this run.
    private volatile Newest newest;

    /// @param sinceNanos when the oldest save was made that is newer than all that other nodes have
    private record Newest(Cid archive, long sinceNanos) {}

    /// @param data the volume's, open in the store
    /// @param isCopied whether another reachable member stores an archive
    VolumeSaver(
            String name,
            Path data,
            Optional<byte[]> key,
            VolumeStore store,
            Needed<ContentStore> contents,
            VolumeClaim claim,
            Predicate<Cid> isCopied) {
        this.name = name;
        this.data = data;
        this.key = key;
        this.store = store;
        this.contents = contents;
        this.claim = claim;
        this.isCopied = isCopied;
        this.own = new OwnArchives(data);
    }

    private void forget(Set<String> cids) throws IOException {
        for (String cid : cids) {
            contents.get().unpin(Cid.parse(cid));
        }
    }

    /// Saves it from now on, until [#end].
    ///
    /// @param interval asked each time; zero for never
    void begin(Supplier<Duration> interval) {
        thread = Thread.ofVirtual().name("volume-" + name).start(() -> run(interval));
    }

    private void run(Supplier<Duration> interval) {
        var rests = new SaveInterval();
        try {
            while (true) {
                Thread.sleep(rests.next(interval.get()));
                long begin = System.nanoTime();
                boolean inVain = false;
                try {
                    save(false);
                    problem = "";
                } catch (IOException | RuntimeException e) {
                    inVain = e instanceof TooLargeException;
                    if (!problem.equals(e.getMessage())) {
                        problem = String.valueOf(e.getMessage());
                        LOG.log(Level.WARNING, "The writes to {0} are only on this node: {1}", name, problem);
                    }
                }
                Duration took = Duration.ofNanos(System.nanoTime() - begin);
                if (inVain) {
                    rests.inVain(took);
                } else {
                    rests.saved(took);
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "{0} is no longer written to", name);
        }
    }

    public String problem() {
        return problem;
    }

    /// Whether saves have been on this node alone for that long.
    public boolean isUncopied(Duration limit) {
        Newest last = newest;
        return last != null
                && System.nanoTime() - last.sinceNanos() >= limit.toNanos()
                && !isCopied.test(last.archive());
    }

    /// Saves all of it: nobody writes to it any more.
    void end() throws IOException {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while %s was saved".formatted(name), e);
        }
        try {
            save(true);
        } catch (IOException e) {
            throw new IOException(
                    "the last writes to %s are unavailable to other nodes: %s".formatted(name, e.getMessage()), e);
        }
    }

    /// Others are told of the archive before, too, and of the newest one that another node has: only that one would
    /// survive this node. The next holder drops them.
    private void save(boolean ended) throws IOException {
        List<String> before = claim.contents();
        if (!before.isEmpty() && !own.hasChanged()) {
            return;
        }
        own.begin();
        Set<String> now = new LinkedHashSet<>();
        String archive = archive(ended);
        now.add(archive);
        before.stream().limit(1).forEach(now::add);
        // If no copy is reachable now, the oldest archive is the one that had a copy last.
        before.stream()
                .filter(cid -> isCopied.test(Cid.parse(cid)))
                .findFirst()
                .or(() -> before.reversed().stream().findFirst())
                .ifPresent(now::add);
        Newest last = newest;
        newest = new Newest(
                Cid.parse(archive),
                last == null || isCopied.test(last.archive()) ? System.nanoTime() : last.sinceNanos());
        Set<String> all = new LinkedHashSet<>(own.known());
        all.addAll(now);
        own.known(all);
        claim.contents(List.copyOf(now));
        own.done();
        all.removeAll(now);
        forget(all);
        own.known(now);
    }

    /// @return its CID
    private String archive(boolean ended) throws IOException {
        if (ended) {
            try (InputStream archive = Archive.of(data, key)) {
                return contents.get().add(archive).toString();
            }
        }
        Path snapshot = store.snapshot(name, key);
        try (InputStream archive = Files.newInputStream(snapshot)) {
            return contents.get().add(archive).toString();
        } finally {
            Files.delete(snapshot);
        }
    }
}
