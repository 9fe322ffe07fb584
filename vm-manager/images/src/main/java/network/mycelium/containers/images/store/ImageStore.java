package network.mycelium.containers.images.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.containers.images.document.ConfigDocument;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.unpack.LowerLayers;
import network.mycelium.containers.images.unpack.Room;
import network.mycelium.containers.images.unpack.UnpackRules;
import network.mycelium.files.AtomicFiles;

/// All images of this node, in a directory that one process uses at a time. Each blob matches its digest, and each
/// unpacked layer is complete. Thread-safe.
public final class ImageStore {
    private final Space space;
    private final Blobs blobs;
    private final ImageNameFiles names;
    private final Layers layers;
    private final Pins pins = new Pins();
    private final Collector collector;
    private final Map<Digest, Turn> turns = new ConcurrentHashMap<>();

    /// Who works on one blob, and who waits for that.
    private static final class Turn {
        private final ReentrantLock lock = new ReentrantLock();
        private int users;
    }

    /// @param quota in bytes, of blobs and unpacked layers together
    public ImageStore(Path home, long quota, UnpackRules rules) throws IOException {
        this(home, quota, rules, Optional.empty());
    }

    /// @param imports a directory outside of `home` that also gets the names of imported images
    public ImageStore(Path home, long quota, UnpackRules rules, Optional<Path> imports) throws IOException {
        AtomicFiles.createFolders(home);
        // Layers contain setuid programs, so other users must not reach them.
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
        this.space = new Space(home, quota, this::reclaim);
        this.blobs = new Blobs(home, space);
        this.names = new ImageNameFiles(home.resolve("names"), imports);
        this.layers = new Layers(home, space, rules);
        this.collector = new Collector(blobs, names, layers, pins);
    }

    private void reclaim(long bytes) throws IOException {
        collector.reclaim(bytes);
    }

    /// How many bytes all images may take from now on.
    public void limit(long bytes) {
        space.limit(bytes);
    }

    /// How many bytes all images take.
    public long used() {
        return space.used();
    }

    public Optional<Named> find(Reference reference) throws IOException {
        return names.find(reference);
    }

    /// What a name means, if its document is here. A digest says all, whatever name it came with.
    public Optional<Descriptor> described(Reference reference) throws IOException {
        Optional<Named> named = names.find(reference);
        Optional<Path> blob = reference.digest().flatMap(blobs::find);
        if (named.isEmpty() && blob.isPresent()) {
            var unnamed = new Descriptor("", reference.digest().orElseThrow(), Files.size(blob.get()));
            return Optional.of(new Descriptor(document(unnamed).mediaType(), unnamed.digest(), unnamed.size()));
        }
        return named.map(Named::image)
                .filter(image -> blobs.find(image.digest()).isPresent());
    }

    /// @param kept whether this may be the only copy, and so must not make room for others
    public void name(Reference reference, Descriptor image, boolean kept) throws IOException {
        names.put(reference, image, kept);
    }

    /// Takes a name away, and what no other one leads to.
    ///
    /// @return false if there is none
    public boolean remove(Reference reference) throws IOException {
        return collector.remove(reference);
    }

    /// Removes what came of an image that has no name, but for what others have too.
    public void discard(Descriptor image) throws IOException {
        collector.discard(image);
    }

    /// Removes a blob, unless an image has it or it is in use.
    ///
    /// @return whether it is gone
    public boolean removeUnused(Digest blob) throws IOException {
        return collector.removeUnused(blob);
    }

    public List<Named> all() {
        return names.all();
    }

    public Optional<Path> blob(Digest digest) {
        return blobs.find(digest);
    }

    /// A blob that is to come, where an earlier attempt ended. One at a time for each digest: see [#locked].
    public Incoming resume(Digest digest) throws IOException {
        return blobs.resume(digest);
    }

    /// A blob whose digest is not known yet.
    public Incoming begin() throws IOException {
        return blobs.begin();
    }

    /// Keeps what came, once it is what it should be.
    ///
    /// @return false if it is something else; then it is gone
    public boolean keep(Incoming blob, Digest expected) throws IOException {
        return blobs.keep(blob, expected);
    }

    /// Keeps a document.
    public Digest put(byte[] document) throws IOException {
        return put(document, Digest.of(document));
    }

    /// Keeps a document under a digest that it matches.
    public Digest put(byte[] document, Digest digest) throws IOException {
        if (blobs.find(digest).isEmpty()) {
            Incoming blob = begin();
            try (blob) {
                blob.add(new ByteArrayInputStream(document), document.length);
                keep(blob, digest);
            } catch (IOException e) {
                blob.discard();
                throw e;
            }
        }
        return digest;
    }

    /// @throws ImageFault if it is not here, or is none
    public ImageDocument document(Descriptor document) throws IOException {
        return DocumentReader.read(read(document.digest(), DocumentReader.MAX_DOCUMENT), document.mediaType());
    }

    public ConfigDocument config(Descriptor config) throws IOException {
        return DocumentReader.config(read(config.digest(), DocumentReader.MAX_CONFIG));
    }

    private byte[] read(Digest digest, int max) throws IOException {
        Path file = blobs.find(digest).orElseThrow(() -> new ImageFault("The blob %s is not here.".formatted(digest)));
        if (Files.size(file) > max) {
            throw new ImageFault("The document %s is larger than %d bytes.".formatted(digest, max));
        }
        byte[] bytes = Files.readAllBytes(file);
        if (!digest.matches(bytes)) {
            blobs.remove(digest);
            throw new ImageFault(
                    "The document %s was damaged on the disk, and is gone now. Try again.".formatted(digest));
        }
        return bytes;
    }

    /// Reads a blob again, and removes it if the disk has damaged it.
    ///
    /// @return whether it is what its digest says
    public boolean isSound(Digest digest) throws IOException {
        Optional<Path> file = blobs.find(digest);
        if (file.isEmpty()) {
            return false;
        }
        boolean sound = digest.matches(file.get());
        if (!sound) {
            blobs.remove(digest);
        }
        return sound;
    }

    /// What is done for one blob or layer by one thread at a time.
    ///
    /// @param <T> what comes of it
    @FunctionalInterface
    public interface Work<T> {
        T run() throws IOException;
    }

    /// Does something for a blob or a layer while nobody else does.
    public <T> T locked(Digest digest, Work<T> work) throws IOException {
        Turn turn = turns.compute(digest, (key, old) -> {
            Turn mine = old == null ? new Turn() : old;
            mine.users++;
            return mine;
        });
        turn.lock.lock();
        try {
            return work.run();
        } finally {
            turn.lock.unlock();
            turns.computeIfPresent(digest, (key, mine) -> --mine.users == 0 ? null : mine);
        }
    }

    /// Work in a temporary directory.
    ///
    /// @param <T> what comes of it
    @FunctionalInterface
    public interface ScratchWork<T> {
        /// @param room is asked before anything is written there
        T run(Path folder, Room room) throws IOException;
    }

    /// Runs the work in a new, empty directory, and deletes that afterwards.
    public <T> T scratch(ScratchWork<T> work) throws IOException {
        return layers.scratch(work);
    }

    /// The directory of a layer, which is unpacked if necessary. Pin the layer first.
    ///
    /// @param blob the layer's archive, which is here
    /// @param digest of the archive when it is not packed
    public Layer layer(Digest blob, Digest digest) throws IOException {
        return layer(blob, digest, digest, LowerLayers.NONE);
    }

    /// As [#layer(Digest, Digest)], for a layer whose content depends on the lower ones.
    ///
    /// @param key identifies the layer together with the lower ones
    public Layer layer(Digest blob, Digest digest, Digest key, LowerLayers lower) throws IOException {
        return locked(key, () -> {
            Optional<Layer> there = layers.find(key);
            if (there.isPresent()) {
                return there.get();
            }
            Path file = blobs.find(blob).orElseThrow(() -> new ImageFault("The layer %s is not here.".formatted(blob)));
            return layers.unpack(file, digest, key, lower);
        });
    }

    public Optional<Layer> layer(Digest digest) {
        return layers.find(digest);
    }

    /// The layer that is unpacked in this directory.
    public Optional<Layer> layer(Path folder) {
        return layers.all().stream()
                .filter(layer -> layer.folder().equals(folder))
                .findFirst();
    }

    /// Writes the cache of a whole file system to its disk.
    @FunctionalInterface
    public interface FileSystemSync {
        void sync(Path directory) throws IOException;
    }

    /// Makes the unpacked layers outlast a reboot. It syncs only if a layer is new.
    public void syncLayers(FileSystemSync fileSystem) throws IOException {
        layers.sync(fileSystem);
    }

    /// Keeps blobs and layers, there or still to come, until it is closed.
    public Pin pin(Collection<Digest> digests) {
        return pins.pin(digests);
    }

    /// Removes what no name leads to any more.
    ///
    /// @return how many bytes that gave
    public long collect() throws IOException {
        return collector.collect();
    }
}
