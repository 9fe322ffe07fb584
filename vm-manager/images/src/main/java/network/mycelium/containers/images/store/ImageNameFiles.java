package network.mycelium.containers.images.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.files.AtomicFiles;

/// Names of images, a small file each: name, kind, digest, size, and whether it is kept, a line for each. When it was
/// last used is the file's time. Threading: any.
final class ImageNameFiles {
    private static final System.Logger LOG = System.getLogger(ImageNameFiles.class.getName());
    private static final Duration PRECISION = Duration.ofMinutes(1);

    private final Path folder;
    private final Optional<Path> imports;
    private final Map<String, Named> names = new HashMap<>();

    /// @param imports a second directory for the names that are kept. Those that only it has are taken over
    ImageNameFiles(Path folder, Optional<Path> imports) throws IOException {
        this.folder = folder;
        this.imports = imports;
        for (Named named : readAll(folder)) {
            names.put(key(named.reference()), named);
        }
        if (imports.isPresent()) {
            for (Named named : readAll(imports.get())) {
                if (!names.containsKey(key(named.reference()))) {
                    put(named.reference(), named.image(), true);
                }
            }
            for (Named named : names.values()) {
                mirror(named);
            }
        }
    }

    private static List<Named> readAll(Path directory) throws IOException {
        AtomicFiles.createFolders(directory);
        AtomicFiles.clean(directory);
        List<Named> all = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                try {
                    all.add(read(file));
                } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                    LOG.log(System.Logger.Level.WARNING, "{0} is damaged, so the image has lost a name", file, e);
                    AtomicFiles.delete(file);
                }
            }
        }
        return all;
    }

    private void mirror(Named named) throws IOException {
        if (imports.isEmpty()) {
            return;
        }
        Path file = file(key(named.reference()));
        Path copy = imports.get().resolve(file.getFileName());
        if (!named.kept()) {
            AtomicFiles.delete(copy);
        } else if (!Files.exists(copy) || Files.mismatch(file, copy) >= 0) {
            AtomicFiles.write(copy, Files.readAllBytes(file));
        }
    }

    private static Named read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        var image = new Descriptor(lines.get(1), Digest.parse(lines.get(2)), Long.parseLong(lines.get(3)));
        return new Named(
                Reference.parse(lines.get(0)),
                image,
                "kept".equals(lines.get(4)),
                Files.getLastModifiedTime(file).toInstant());
    }

    /// What is named by a digest has no use for a tag, which may mean something else by now.
    private static String key(Reference reference) {
        return new Reference(
                        reference.registry(),
                        reference.repository(),
                        reference.digest().isPresent() ? "" : reference.tag(),
                        reference.digest())
                .toString();
    }

    private Path file(String key) {
        return folder.resolve(Digest.of(key.getBytes(UTF_8)).hex());
    }

    synchronized Optional<Named> find(Reference reference) throws IOException {
        String key = key(reference);
        Named named = names.get(key);
        Instant now = Instant.now();
        if (named != null && named.used().plus(PRECISION).isBefore(now)) {
            named = new Named(named.reference(), named.image(), named.kept(), now);
            names.put(key, named);
            Files.setLastModifiedTime(file(key), FileTime.from(now));
        }
        return Optional.ofNullable(named);
    }

    synchronized void put(Reference reference, Descriptor image, boolean kept) throws IOException {
        String key = key(reference);
        Named old = names.get(key);
        boolean keep = kept || old != null && old.kept() && old.image().digest().equals(image.digest());
        if (old != null && old.image().digest().equals(image.digest()) && old.kept() == keep) {
            return;
        }
        String text = String.join(
                "\n",
                key,
                image.mediaType(),
                image.digest().toString(),
                Long.toString(image.size()),
                keep ? "kept" : "copy",
                "");
        AtomicFiles.write(file(key), text);
        names.put(key, new Named(Reference.parse(key), image, keep, Instant.now()));
        mirror(names.get(key));
    }

    synchronized boolean remove(Reference reference) throws IOException {
        String key = key(reference);
        if (imports.isPresent()) {
            AtomicFiles.delete(imports.get().resolve(file(key).getFileName()));
        }
        return names.remove(key) != null && AtomicFiles.delete(file(key));
    }

    synchronized List<Named> all() {
        return List.copyOf(names.values());
    }
}
