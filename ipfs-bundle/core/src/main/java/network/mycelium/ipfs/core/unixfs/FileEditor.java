package network.mycelium.ipfs.core.unixfs;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Writes into a stored file, with the layout of Kubo's `files write`: existing leaves keep their size, and appended
/// content forms a trickle DAG. It holds one chunk in memory. Not thread-safe.
public final class FileEditor {
    /// The largest gap between the end of a file and the offset of a write.
    public static final long MAX_GAP = 1L << 30;

    private static final int GAP_CHUNK = 4_096;
    /// Leaves of a trickle node, and its subtrees of each depth.
    private static final int WIDTH = 174;
    private static final int REPEAT = 4;
    private static final int MAX_DEPTH = 64;

    private final BlockSource source;
    private final BlockSink sink;
    private final UnixFsReader reader;
    private final NodeEditor nodes;
    private final int version;
    private final boolean rawLeaves;
    private final Time now;
    private Entry file;

    /// @param source also returns the blocks that were put into the sink
    /// @param rawLeaves whether new leaves are raw blocks
    /// @param now replaces the modification time of a file that has one
    public FileEditor(BlockSource source, BlockSink sink, Cid file, boolean rawLeaves, Time now) throws IOException {
        this.source = source;
        this.sink = sink;
        this.reader = new UnixFsReader(source);
        this.nodes = new NodeEditor(source, sink);
        this.version = file.version();
        this.rawLeaves = rawLeaves;
        this.now = now;
        this.file = nodes.entry(file);
    }

    /// Creates an empty file with a CID of this version.
    public static Entry empty(int version, BlockSink sink) throws IOException {
        return NodeEditor.store(
                version, List.of(), UnixFs.of(Type.FILE, Optional.empty(), OptionalLong.of(0), List.of()), sink);
    }

    /// Removes all content.
    public void truncate() throws IOException {
        if (file.size() > 0) {
            file = emptied(file.cid(), 0);
        }
    }

    /// As in Kubo, the way to the first leaf remains.
    private Entry emptied(Cid cid, int depth) throws IOException {
        if (UnixFsReader.isRaw(cid)) {
            return raw(new byte[0]);
        }
        var node = new Node(cid, depth);
        int first = 0;
        while (first < node.children.size() && node.children.get(first).size() == 0) {
            first++;
        }
        if (first < node.children.size()) {
            node.children.set(first, emptied(node.children.get(first).cid(), depth + 1));
            node.children.subList(first + 1, node.children.size()).clear();
        }
        node.content = node.content.map(_ -> new byte[0]);
        return node.store();
    }

    /// Writes a stream at an offset. A gap before the offset is filled with zeros.
    public void write(long offset, InputStream content) throws IOException {
        long gap = offset - file.size();
        if (gap > MAX_GAP) {
            throw new IOException(
                    "The offset is %,d bytes beyond the end of the file; the limit is %,d.".formatted(gap, MAX_GAP));
        }
        if (gap > 0) {
            long[] left = {gap};
            append(new Chunks(() -> {
                int size = (int) Math.min(GAP_CHUNK, left[0]);
                left[0] -= size;
                return new byte[size];
            }));
        }
        var in = new PushbackInputStream(content);
        if (offset < file.size() && hasMore(in)) {
            file = overwrite(file.cid(), offset, in, 0);
        }
        append(new Chunks(new Chunking(false, DirectoryEditor.profile(version).chunk()).cut(in)));
    }

    private static boolean hasMore(PushbackInputStream in) throws IOException {
        int next = in.read();
        if (next >= 0) {
            in.unread(next);
        }
        return next >= 0;
    }

    private Entry overwrite(Cid cid, long offset, PushbackInputStream in, int depth) throws IOException {
        if (UnixFsReader.isRaw(cid)) {
            return raw(patched(source.get(cid).data(), offset, in));
        }
        var node = new Node(cid, depth);
        long begin = 0;
        if (node.content.isPresent()) {
            begin = node.content.get().length;
            node.content = Optional.of(patched(node.content.get(), offset, in));
        }
        for (int i = 0; i < node.children.size() && hasMore(in); i++) {
            Entry child = node.children.get(i);
            if (child.size() > 0 && begin + child.size() > offset) {
                node.children.set(i, overwrite(child.cid(), Math.max(0, offset - begin), in, depth + 1));
            }
            begin += child.size();
        }
        return node.store();
    }

    private static byte[] patched(byte[] old, long offset, InputStream in) throws IOException {
        byte[] data = old.clone();
        if (offset < data.length) {
            in.readNBytes(data, (int) offset, data.length - (int) offset);
        }
        return data;
    }

    private void append(Chunks chunks) throws IOException {
        if (chunks.isDone()) {
            return;
        }
        Node root;
        if (UnixFsReader.isRaw(file.cid())) {
            root = new Node(Type.FILE);
            root.children.add(file);
        } else {
            root = new Node(file.cid(), 0);
            // Kubo does not read the inline content of a node with links.
            if (root.children.isEmpty() && file.size() > 0) {
                root.children.add(leaf(root.content.orElseThrow()));
                root.content = Optional.empty();
            }
        }
        extend(root, chunks, Integer.MAX_VALUE, true);
        file = root.store();
    }

    /// Continues a trickle node: first its leaves, then its last subtree, then further subtrees.
    private void extend(Node node, Chunks chunks, int maxDepth, boolean isRoot) throws IOException {
        int subtrees = node.children.size() - WIDTH;
        int depth = subtrees < 0 ? 1 : subtrees / REPEAT + 1;
        addLeaves(node, chunks);
        if (depth == maxDepth || chunks.isDone()) {
            return;
        }
        if (subtrees > 0) {
            int current = isRoot ? depth - 1 : depth;
            Cid last = node.children.getLast().cid();
            // Kubo also continues the first subtrees of a root, for which it computes the depth 0.
            if (current != 1 && !UnixFsReader.isRaw(last)) {
                var child = new Node(last, 0);
                if (!child.children.isEmpty()) {
                    extend(child, chunks, current - 1, false);
                    node.children.set(node.children.size() - 1, child.store());
                }
            }
            addSubtrees(node, chunks, current, (REPEAT - subtrees % REPEAT) % REPEAT);
        }
        for (int next = depth + 1; next < maxDepth && !chunks.isDone(); next++) {
            addSubtrees(node, chunks, next, REPEAT);
        }
    }

    private void addLeaves(Node node, Chunks chunks) throws IOException {
        while (node.children.size() < WIDTH && !chunks.isDone()) {
            node.children.add(leaf(chunks.take()));
        }
    }

    private void addSubtrees(Node parent, Chunks chunks, int depth, int count) throws IOException {
        for (int i = 0; i < count && !chunks.isDone(); i++) {
            var node = new Node(Type.FILE);
            addLeaves(node, chunks);
            for (int below = 1; below < depth; below++) {
                addSubtrees(node, chunks, below, REPEAT);
            }
            parent.children.add(node.store());
        }
    }

    private Entry leaf(byte[] data) throws IOException {
        if (rawLeaves) {
            return raw(data);
        }
        var leaf = new Node(Type.RAW);
        leaf.content = Optional.of(data);
        return leaf.store();
    }

    private Entry raw(byte[] data) throws IOException {
        Block block = Block.of(Multicodec.RAW, data);
        sink.put(block);
        return new Entry(block.cid(), data.length, data.length);
    }

    /// The file after all changes. A node that only links to one raw leaf is replaced by that leaf.
    public Entry finish() throws IOException {
        if (rawLeaves && !UnixFsReader.isRaw(file.cid())) {
            var root = new Node(file.cid(), 0);
            if (root.children.size() == 1 && root.metadata.isEmpty()) {
                Entry only = root.children.getFirst();
                return UnixFsReader.isRaw(only.cid()) && only.size() == file.size() ? only : file;
            }
        }
        return file;
    }

    private static final class Chunks {
        private final Chunker chunker;
        private byte[] next;

        private Chunks(Chunker chunker) throws IOException {
            this.chunker = chunker;
            this.next = chunker.next();
        }

        private boolean isDone() {
            return next.length == 0;
        }

        private byte[] take() throws IOException {
            byte[] chunk = next;
            next = chunker.next();
            return chunk;
        }
    }

    /// A dag-pb node of the file while it changes.
    private final class Node {
        private final Type type;
        private final Metadata metadata;
        private final List<Entry> children = new ArrayList<>();
        private Optional<byte[]> content = Optional.empty();

        private Node(Type type) {
            this.type = type;
            this.metadata = Metadata.NONE;
        }

        private Node(Cid cid, int depth) throws IOException {
            UnixFsReader.Node node = reader.node(cid);
            UnixFs data = node.data();
            if (depth > MAX_DEPTH || (data.type() != Type.FILE && data.type() != Type.RAW)) {
                throw UnixFsReader.wrong(cid, "it is not a file of at most %d levels".formatted(MAX_DEPTH));
            }
            UnixFsReader.size(cid, node);
            this.type = data.type();
            this.metadata = new Metadata(data.mode(), data.modified().map(_ -> now));
            this.content = data.data();
            for (Link link : node.links().links()) {
                children.add(new Entry(
                        link.cid(),
                        data.sizes().get(children.size()),
                        link.size().orElse(0)));
            }
        }

        private Entry store() throws IOException {
            List<Long> sizes = children.stream().map(Entry::size).toList();
            long size = content.map(bytes -> bytes.length).orElse(0)
                    + sizes.stream().mapToLong(Long::longValue).sum();
            return NodeEditor.store(
                    version,
                    children.stream()
                            .map(child -> Link.of(child.cid(), "", child.total()))
                            .toList(),
                    UnixFs.of(type, content, OptionalLong.of(size), sizes).with(metadata),
                    sink);
        }
    }
}
