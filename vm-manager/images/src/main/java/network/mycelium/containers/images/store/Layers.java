package network.mycelium.containers.images.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.unpack.Compression;
import network.mycelium.containers.images.unpack.LowerLayers;
import network.mycelium.containers.images.unpack.UnpackRules;
import network.mycelium.containers.images.unpack.Unpacker;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileTrees;

/// Unpacked layers. Each is a directory that one rename moves into place. A layer has thousands of files, so they are
/// synced later and together. A reboot may have been a power cut, and discards those that were not. Thread-safe, with
/// one thread per layer.
final class Layers {
    private static final System.Logger LOG = System.getLogger(Layers.class.getName());
    /// Half of the digest: a mount lists the directories of all its layers, and the kernel accepts 4,096
    /// characters.
    private static final int NAME = 32;

    private static final String NOTE = ".layer";
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

    private final Path folder;
    private final Path scratch;
    /// Has a hard link to the note of each layer that is synced. A layer that is unpacked again has another note.
    private final Path synced;
    private final Space space;
    private final UnpackRules rules;
    private final Map<Digest, Layer> layers = new HashMap<>();
    /// The notes of layers that await a sync, each with a token for this unpacking.
    private final Map<Path, Object> unsynced = new HashMap<>();

    Layers(Path home, Space space, UnpackRules rules) throws IOException {
        this.folder = home.resolve("layers");
        this.scratch = home.resolve("scratch");
        this.synced = home.resolve("layers.synced");
        this.space = space;
        this.rules = rules;
        FileTrees.delete(scratch);
        AtomicFiles.createFolders(synced);
        AtomicFiles.createFolders(folder);
        String privileges = " " + rules.privileges();
        String since = (Files.exists(BOOT) ? Files.readString(BOOT).strip() : "") + privileges;
        Path mark = home.resolve("layers.of");
        String before = Files.exists(mark) ? Files.readString(mark) : "";
        if (!since.equals(before)) {
            for (Path file : list(folder)) {
                if (file.toString().endsWith(NOTE) && !(before.endsWith(privileges) && isSynced(file))) {
                    AtomicFiles.delete(file);
                }
            }
            AtomicFiles.write(mark, since);
        }
        AtomicFiles.createFolders(scratch);
        find();
        for (Path link : list(synced)) {
            if (!isSynced(folder.resolve(link.getFileName()))) {
                Files.delete(link);
            }
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private boolean isSynced(Path note) throws IOException {
        Path link = synced.resolve(note.getFileName());
        return Files.exists(note) && Files.exists(link) && Files.isSameFile(note, link);
    }

    /// Makes the layers outlast a reboot.
    void sync(ImageStore.FileSystemSync fileSystem) throws IOException {
        Map<Path, Object> pending;
        synchronized (this) {
            pending = Map.copyOf(unsynced);
        }
        if (pending.isEmpty()) {
            return;
        }
        fileSystem.sync(folder);
        synchronized (this) {
            for (var each : pending.entrySet()) {
                Path note = each.getKey();
                if (unsynced.remove(note, each.getValue())) {
                    Files.deleteIfExists(synced.resolve(note.getFileName()));
                    Files.createLink(synced.resolve(note.getFileName()), note);
                }
            }
        }
    }

    private void find() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                Path tree = folder.resolve(name.replace(NOTE, ""));
                Path note = folder.resolve(tree.getFileName() + NOTE);
                if (!Files.exists(note)) {
                    FileTrees.delete(tree);
                } else if (!Files.exists(tree)) {
                    Files.delete(note);
                } else if (file.equals(tree)) {
                    read(tree, note);
                }
            }
        }
    }

    private void read(Path tree, Path note) throws IOException {
        try {
            List<String> lines = Files.readAllLines(note);
            var layer = new Layer(
                    Digest.parse(lines.get(0)),
                    tree,
                    Long.parseLong(lines.get(1)),
                    Boolean.parseBoolean(lines.get(2)),
                    lines.stream()
                            .skip(3)
                            .map(line -> URLDecoder.decode(line, UTF_8))
                            .toList(),
                    Files.getLastModifiedTime(note).toInstant());
            layers.put(layer.digest(), layer);
            space.found(layer.bytes());
            if (!isSynced(note)) {
                unsynced.put(note, new Object());
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            LOG.log(System.Logger.Level.WARNING, "{0} is damaged, so the layer is unpacked again", note, e);
            Files.delete(note);
            FileTrees.delete(tree);
        }
    }

    synchronized Optional<Layer> find(Digest digest) {
        Layer layer = layers.get(digest);
        if (layer != null) {
            layer = new Layer(digest, layer.folder(), layer.bytes(), layer.opaque(), layer.implied(), Instant.now());
            layers.put(digest, layer);
        }
        return Optional.ofNullable(layer);
    }

    synchronized List<Layer> all() {
        return List.copyOf(layers.values());
    }

    <T> T scratch(ImageStore.ScratchWork<T> work) throws IOException {
        Path own = Files.createDirectory(scratch.resolve(UUID.randomUUID().toString()));
        long[] taken = new long[1];
        try {
            return work.run(own, bytes -> {
                space.take(bytes);
                taken[0] += bytes;
            });
        } finally {
            FileTrees.delete(own);
            space.give(taken[0]);
        }
    }

    /// @param expected what the image's configuration says of the archive
    /// @param key by which the layer is found
    Layer unpack(Path blob, Digest expected, Digest key, LowerLayers lower) throws IOException {
        Path tree = Files.createDirectory(scratch.resolve(UUID.randomUUID().toString()));
        long[] taken = new long[1];
        try (InputStream in = Files.newInputStream(blob)) {
            var unpacked = Unpacker.unpack(in, tree, lower, rules, bytes -> {
                space.take(bytes);
                taken[0] += bytes;
            });
            Digest actual = expected.isSha256() ? unpacked.digest() : digest(blob, expected);
            if (!actual.equals(expected)) {
                throw new ImageFault(
                        "The image says that its layer unpacks to %s, but it is %s.".formatted(expected, actual));
            }
            String name = key.hex().substring(0, NAME);
            // The note goes first, because a directory without one counts as incomplete.
            var note = new StringBuilder("%s\n%d\n%b\n".formatted(key, unpacked.bytes(), unpacked.opaque()));
            unpacked.implied()
                    .forEach(implied ->
                            note.append(URLEncoder.encode(implied, UTF_8)).append('\n'));
            AtomicFiles.write(folder.resolve(name + NOTE), note.toString());
            Path place = folder.resolve(name);
            Files.move(tree, place, StandardCopyOption.ATOMIC_MOVE);
            var layer = new Layer(key, place, unpacked.bytes(), unpacked.opaque(), unpacked.implied(), Instant.now());
            synchronized (this) {
                layers.put(key, layer);
                unsynced.put(folder.resolve(name + NOTE), new Object());
            }
            return layer;
        } catch (IOException | RuntimeException e) {
            FileTrees.delete(tree);
            space.give(taken[0]);
            throw e;
        }
    }

    private static Digest digest(Path blob, Digest like) throws IOException {
        try (InputStream packed = Files.newInputStream(blob);
                InputStream archive = Compression.unpacked(packed)) {
            return like.recomputed(archive);
        }
    }

    void remove(Layer layer) throws IOException {
        Path gone = scratch.resolve(UUID.randomUUID().toString());
        synchronized (this) {
            if (layers.remove(layer.digest()) == null) {
                return;
            }
            // A directory without its note counts as incomplete, so a crash between the steps is harmless.
            Path note = folder.resolve(layer.folder().getFileName() + NOTE);
            unsynced.remove(note);
            AtomicFiles.delete(note);
            Files.deleteIfExists(synced.resolve(note.getFileName()));
            Files.move(layer.folder(), gone);
        }
        FileTrees.delete(gone);
        space.give(layer.bytes());
    }
}
