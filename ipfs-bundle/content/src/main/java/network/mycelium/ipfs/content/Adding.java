package network.mycelium.ipfs.content;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.unixfs.Chunker;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.FileBuilder;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Hold;
import network.mycelium.ipfs.store.Pins;
import network.mycelium.libp2p.multiformats.Cid;

/// Adds what belongs together. Nothing of it is collected before this is closed; after that only what was
/// [kept][#keep] stays for sure. Two chunks of content are in memory. One thread at a time.
public final class Adding implements AutoCloseable {
    private final AddOptions options;
    private final BlockStore store;
    private final Pins pins;
    private final Consumer<Cid> pinned;
    private final Hold hold;
    private final WriteBehind sink;
    private final AddListener listener;

    Adding(AddOptions options, BlockStore store, Pins pins, Consumer<Cid> pinned, AddListener listener) {
        this.options = options;
        this.store = store;
        this.pins = pins;
        this.pinned = pinned;
        this.listener = listener;
        this.hold = store.hold();
        BlockSink target = options.onlyHash() ? block -> {} : hold;
        this.sink = new WriteBehind(target);
    }

    /// @param content read to its end; the caller closes it
    public Entry file(InputStream content, Metadata metadata) throws IOException {
        Chunker chunks = options.chunking().cut(content);
        return new FileBuilder(options.profile(), metadata, sink).addAll(() -> {
            byte[] chunk = chunks.next();
            listener.read(chunk.length);
            return chunk;
        });
    }

    public Entry symlink(String target, Metadata metadata) throws IOException {
        return DirectoryBuilder.symlink(target, metadata, options.profile(), sink);
    }

    /// Begins a directory. It is made by its `finish`, when all its entries are.
    public DirectoryBuilder directory(Metadata metadata) {
        return new DirectoryBuilder(options.profile(), metadata, sink);
    }

    /// Adds a file, a symlink or a directory tree. Symlinks are stored as such and never followed.
    ///
    /// @throws IOException if something cannot be read, or is neither of these; nothing is kept then
    public Entry path(Path path) throws IOException {
        return path(
                path,
                Optional.ofNullable(path.getFileName()).map(Path::toString).orElse(""));
    }

    /// Every system limits the length of paths, which bounds this recursion.
    private Entry path(Path path, String name) throws IOException {
        BasicFileAttributes facts = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        Entry made;
        if (facts.isSymbolicLink()) {
            made = symlink(HostPaths.text(Files.readSymbolicLink(path)), metadata(path, facts));
        } else if (facts.isRegularFile()) {
            try (InputStream content = Files.newInputStream(path)) {
                made = file(content, metadata(path, facts));
            }
        } else if (facts.isDirectory()) {
            made = folder(path, name, metadata(path, facts));
        } else {
            throw new IOException(
                    "%s is not a file, directory or link. Add the other entries separately.".formatted(path));
        }
        listener.added(name, made);
        return made;
    }

    private Entry folder(Path path, String name, Metadata metadata) throws IOException {
        DirectoryBuilder directory = directory(metadata);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
            for (Path entry : entries) {
                String file = HostPaths.text(entry.getFileName());
                if (options.hidden() || !file.startsWith(".")) {
                    directory.add(file, path(entry, name + "/" + file));
                }
            }
        }
        return directory.finish();
    }

    /// Adds what is in a tar archive, as the directory that it would be unpacked into: POSIX.1-2001 (pax), and
    /// GNU's long names.
    ///
    /// @param archive read to its end; the caller closes it
    /// @throws network.mycelium.tar.TarException if it is corrupt or has an invalid entry; nothing is stored then
    public Entry tar(InputStream archive) throws IOException {
        return new TarSource(this, options, listener, Runtime.getRuntime().maxMemory() / 4).add(archive);
    }

    /// Links have a time, but no permissions of their own.
    private Metadata metadata(Path path, BasicFileAttributes facts) throws IOException {
        OptionalInt mode = OptionalInt.empty();
        if (options.mode()
                && !facts.isSymbolicLink()
                && path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            mode = OptionalInt.of((int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & 07777);
        }
        Optional<Time> modified = Optional.empty();
        if (options.modified()) {
            Instant time = facts.lastModifiedTime().toInstant();
            modified = Optional.of(new Time(time.getEpochSecond(), time.getNano()));
        }
        return new Metadata(mode, modified);
    }

    /// Stores all that was added, and pins it if the options say so. It survives a power cut when this returns.
    public void keep(Entry root) throws IOException {
        sink.flush();
        if (options.pin().isPresent() && !options.onlyHash()) {
            pins.add(root.cid(), options.pin().get(), true, this::stored);
            pinned.accept(root.cid());
        }
    }

    private Block stored(Cid cid) throws IOException {
        return store.get(cid).orElseThrow(() -> new IOException("%s was stored, but cannot be read.".formatted(cid)));
    }

    @Override
    public void close() {
        sink.close();
        hold.close();
    }
}
