package network.mycelium.ipfs.content;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.tar.TarEntry;
import network.mycelium.tar.TarException;
import network.mycelium.tar.TarReader;

/// Adds a tar archive as the directory that it would be unpacked into. An archive may return to any directory, so names
/// and CIDs, but no content, stay in memory until the end. Not thread-safe.
final class TarSource {
    /// About what an entry takes in memory, beside its name.
    private static final int ENTRY = 256;

    private final Adding adding;
    private final AddOptions options;
    private final AddListener listener;
    private final Folder root = new Folder();
    private long room;

    private sealed interface Node {}

    private record Leaf(Entry entry) implements Node {}

    private static final class Folder implements Node {
        private final Map<String, Node> nodes = new HashMap<>();
        private Metadata metadata = Metadata.NONE;
    }

    /// @param room bytes of memory that names and CIDs may take
    TarSource(Adding adding, AddOptions options, AddListener listener, long room) {
        this.adding = adding;
        this.options = options;
        this.listener = listener;
        this.room = room;
    }

    Entry add(InputStream in) throws IOException {
        var archive = new TarReader(new BufferedInputStream(in, 1 << 16));
        for (TarEntry entry; (entry = archive.next()) != null; ) {
            List<String> parts = parts(entry.name());
            if (entry.type() == TarEntry.Type.FOLDER) {
                folder(parts, entry).metadata = metadata(entry);
                continue;
            }
            if (parts.isEmpty()) {
                throw new TarException("The archive has a file without a name.");
            }
            Entry made = switch (entry.type()) {
                case SYMLINK -> adding.symlink(entry.link(), metadata(entry));
                case HARD_LINK -> linked(entry);
                case FILE -> adding.file(archive.content(), metadata(entry));
                default ->
                    throw new TarException(
                            "The archive has \"%s\", which is not a file, directory or link. Leave it out."
                                    .formatted(entry.name()));
            };
            put(parts, entry, made);
        }
        return finish(root, "");
    }

    private static List<String> parts(String name) throws TarException {
        List<String> parts = Stream.of(name.split("/"))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .toList();
        if (name.startsWith("/") || parts.contains("..")) {
            throw new TarException(
                    "The archive has the name \"%s\", which leads out of it. Pack it with relative names."
                            .formatted(name));
        }
        if (name.indexOf('\uFFFD') >= 0) {
            throw new TarException("The archive has the name \"%s\", which is not UTF-8.".formatted(name));
        }
        return parts;
    }

    /// The directory of this name, which is created with its parents if needed.
    private Folder folder(List<String> parts, TarEntry entry) throws TarException {
        Folder folder = root;
        for (String part : parts) {
            Node next = folder.nodes.get(part);
            if (next == null) {
                take(part);
                next = new Folder();
                folder.nodes.put(part, next);
            }
            if (!(next instanceof Folder below)) {
                throw twofold(part, entry);
            }
            folder = below;
        }
        return folder;
    }

    /// Of two files with the same name the later one wins, as when unpacking.
    private void put(List<String> parts, TarEntry entry, Entry made) throws TarException {
        take(parts.getLast());
        Folder folder = folder(parts.subList(0, parts.size() - 1), entry);
        if (folder.nodes.put(parts.getLast(), new Leaf(made)) instanceof Folder) {
            throw twofold(parts.getLast(), entry);
        }
    }

    private static TarException twofold(String part, TarEntry entry) {
        return new TarException(
                "The archive has \"%s\", but \"%s\" is both a directory and another kind of entry in it."
                        .formatted(entry.name(), part));
    }

    private Entry linked(TarEntry entry) throws TarException {
        Node node = root;
        for (String part : parts(entry.link())) {
            node = node instanceof Folder folder ? folder.nodes.get(part) : null;
        }
        if (node instanceof Leaf(Entry target)) {
            return target;
        }
        throw new TarException("The archive has \"%s\" as a link to \"%s\", which is not an earlier file."
                .formatted(entry.name(), entry.link()));
    }

    private void take(String name) throws TarException {
        room -= ENTRY + 2L * name.length();
        if (room < 0) {
            throw new TarException(
                    "The archive has more files than fit in this node's memory. Unpack it and add the directory,"
                            + " or raise -Xmx.");
        }
    }

    /// Links have a time, but no permissions of their own.
    private Metadata metadata(TarEntry entry) {
        return new Metadata(
                options.mode() && entry.type() != TarEntry.Type.SYMLINK
                        ? OptionalInt.of(entry.mode())
                        : OptionalInt.empty(),
                options.modified() ? Optional.of(new Time(entry.modified(), entry.nanos())) : Optional.empty());
    }

    /// The length of names is limited, which bounds this recursion.
    private Entry finish(Folder folder, String path) throws IOException {
        DirectoryBuilder directory = adding.directory(folder.metadata);
        for (Map.Entry<String, Node> one : folder.nodes.entrySet()) {
            String name = one.getKey();
            if (options.hidden() || !name.startsWith(".")) {
                String below = path.isEmpty() ? name : path + "/" + name;
                directory.add(
                        name,
                        switch (one.getValue()) {
                            case Folder inner -> finish(inner, below);
                            case Leaf(Entry entry) -> told(below, entry);
                        });
            }
        }
        return told(path, directory.finish());
    }

    private Entry told(String path, Entry entry) {
        listener.added(path, entry);
        return entry;
    }
}
