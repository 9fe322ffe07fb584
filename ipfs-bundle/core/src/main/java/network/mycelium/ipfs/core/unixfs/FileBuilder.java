package network.mycelium.ipfs.core.unixfs;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Makes a file of its content, which comes in pieces. It holds the links of one unfinished node for each level of the
/// tree, and no content. One thread at a time.
public final class FileBuilder {
    private final Profile profile;
    private final BlockSink sink;
    /// From the lowest on.
    private final List<List<Entry>> levels = new ArrayList<>();

    private final Metadata metadata;
    /// The first chunk, for as long as the whole file may be in it.
    private Optional<byte[]> held = Optional.empty();

    public FileBuilder(Profile profile, BlockSink sink) {
        this(profile, Metadata.NONE, sink);
    }

    /// @param metadata what the file's first block says beside the content. Bare content cannot, so with any of it
    ///     leaves are dag-pb, as Kubo makes them
    public FileBuilder(Profile profile, Metadata metadata, BlockSink sink) {
        this.profile = metadata.isEmpty() ? profile : profile.withRawLeaves(false);
        this.metadata = metadata;
        this.sink = sink;
        levels.add(new ArrayList<>());
    }

    /// Cuts a stream as the profile says, and reads it to its end.
    public static Entry of(InputStream content, Profile profile, BlockSink sink) throws IOException {
        return new FileBuilder(profile, sink).addAll(new Chunking(false, profile.chunk()).cut(content));
    }

    /// Adds all that there is, and finishes.
    public Entry addAll(Chunker content) throws IOException {
        byte[] chunk = content.next();
        do {
            add(chunk);
            chunk = content.next();
        } while (chunk.length > 0);
        return finish();
    }

    /// @param chunk the next part of the content; not copied. Only that of an empty file is empty
    public void add(byte[] chunk) throws IOException {
        if (metadata.isEmpty()) {
            leaf(chunk, Metadata.NONE);
            return;
        }
        if (held.isPresent()) {
            leaf(held.get(), Metadata.NONE);
        }
        held = Optional.of(chunk);
    }

    /// Adds a leaf that is stored already, or that somebody else has. A file of such leaves alone is named without its
    /// content being read.
    ///
    /// @param raw the name of the bare bytes
    /// @param size how many there are, at least one
    /// @throws IllegalStateException if this file has leaves of another kind
    public void link(Cid raw, int size) throws IOException {
        if (!profile.rawLeaves() || raw.codec() != Multicodec.RAW.code()) {
            throw new IllegalStateException("Only raw blocks can be linked as a part of a file");
        }
        add(0, new Entry(raw, size, size));
    }

    private void leaf(byte[] chunk, Metadata said) throws IOException {
        Block leaf = profile.rawLeaves()
                ? profile.block(Multicodec.RAW, chunk)
                : node(
                        List.of(),
                        UnixFs.of(
                                        Type.FILE,
                                        Optional.of(chunk).filter(bytes -> bytes.length > 0),
                                        OptionalLong.of(chunk.length),
                                        List.of())
                                .with(said));
        sink.put(leaf);
        add(0, new Entry(leaf.cid(), chunk.length, leaf.data().length));
    }

    private Block node(List<Link> links, UnixFs data) {
        return profile.block(Multicodec.DAG_PB, new DagPb(links, Optional.of(data.encode())).encode());
    }

    private void add(int level, Entry child) throws IOException {
        if (level == levels.size()) {
            levels.add(new ArrayList<>());
        }
        List<Entry> here = levels.get(level);
        if (here.size() == profile.width()) {
            add(level + 1, parent(here, Metadata.NONE));
            here.clear();
        }
        here.add(child);
    }

    private Entry parent(List<Entry> children, Metadata said) throws IOException {
        long size = children.stream().mapToLong(Entry::size).sum();
        List<Link> links = children.stream()
                .map(child -> new Link(child.cid(), Optional.of(""), OptionalLong.of(child.total())))
                .toList();
        Block node = node(
                links,
                UnixFs.of(
                                Type.FILE,
                                Optional.empty(),
                                OptionalLong.of(size),
                                children.stream().map(Entry::size).toList())
                        .with(said));
        sink.put(node);
        return new Entry(
                node.cid(),
                size,
                node.data().length + children.stream().mapToLong(Entry::total).sum());
    }

    /// The file, when all of it was added.
    ///
    /// @throws IllegalStateException if nothing was
    public Entry finish() throws IOException {
        if (held.isPresent()) {
            boolean isAll = levels.size() == 1 && levels.getFirst().isEmpty();
            leaf(held.get(), isAll ? metadata : Metadata.NONE);
            held = Optional.empty();
        }
        for (int level = 0; ; level++) {
            List<Entry> here = levels.get(level);
            if (here.isEmpty()) {
                throw new IllegalStateException("A file without content has one empty chunk");
            }
            if (level == levels.size() - 1) {
                return here.size() == 1 ? here.getFirst() : parent(here, metadata);
            }
            add(level + 1, parent(here, Metadata.NONE));
        }
    }
}
