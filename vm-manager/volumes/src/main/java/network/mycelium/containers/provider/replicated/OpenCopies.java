package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import network.mycelium.containers.core.mirror.Copy;
import network.mycelium.containers.provider.replicated.CopyStore.Purpose;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import network.mycelium.containers.provider.replicated.copy.MirrorCodec;
import network.mycelium.files.AtomicFiles;

/// The copies of this node that are open, each once for all its users. The lock of the [CopyStore] guards it.
final class OpenCopies {
    static final String STAMPS = "stamps";
    private static final Logger LOG = System.getLogger(OpenCopies.class.getName());

    /// An open copy, and what each of its users does with it.
    record Opened(CopyFile file, Copy copy, List<Purpose> users) {}

    private final Map<String, Opened> open = new ConcurrentHashMap<>();
    private final Set<String> caughtUp = ConcurrentHashMap.newKeySet();

    /// Does not require the lock.
    Optional<Opened> find(String name) {
        return Optional.ofNullable(open.get(name));
    }

    /// See [Copy#hasCaughtUp]; since this process started. Does not require the lock.
    boolean hasCaughtUp(String name) {
        return find(name).filter(one -> one.copy.hasCaughtUp()).isPresent() || caughtUp.contains(name);
    }

    Opened acquire(Path directory, Purpose purpose, RandomGenerator random, Runnable damaged) throws IOException {
        String name = directory.getFileName().toString();
        Opened opened = open.get(name);
        if (opened == null) {
            Path stamps = directory.resolve(STAMPS);
            var file = new CopyFile(directory, damaged);
            try {
                Optional<long[]> saved = Files.exists(stamps)
                        ? Optional.of(MirrorCodec.longs(Files.readAllBytes(stamps)))
                        : Optional.empty();
                // They are outdated from the first write on.
                AtomicFiles.delete(stamps);
                opened = new Opened(file, new Copy(file, saved, random), new CopyOnWriteArrayList<>());
            } catch (IOException e) {
                file.close();
                throw e;
            }
            open.put(name, opened);
        }
        opened.users.add(purpose);
        return opened;
    }

    void release(Path directory, Purpose purpose) {
        String name = directory.getFileName().toString();
        Opened opened = open.get(name);
        opened.users.remove(purpose);
        if (!opened.users.isEmpty()) {
            return;
        }
        if (opened.copy.hasCaughtUp()) {
            caughtUp.add(name);
        }
        try (var _ = opened.file) {
            AtomicFiles.write(directory.resolve(STAMPS), MirrorCodec.bytes(opened.copy.close()));
            opened.file.saveChecksums();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The next rebuild of {0} compares all its data: {1}", name, e.getMessage());
        } finally {
            open.remove(name);
        }
    }
}
