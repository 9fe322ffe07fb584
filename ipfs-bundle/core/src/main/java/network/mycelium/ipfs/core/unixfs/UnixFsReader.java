package network.mycelium.ipfs.core.unixfs;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.FileContent.Part;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Reads untrusted files and directories. What a block declares about its children is verified when they are read: a
/// file yields exactly the bytes that its root declares, or fails. Thread-safe if the source is.
public final class UnixFsReader {
    /// A file of 2^60 bytes has eight levels, and a trie as many.
    private static final int MAX_DEPTH = 64;

    /// What a node is.
    ///
    /// @param size bytes of a file's content
    public record Stat(Type type, long size) {}

    record Node(DagPb links, UnixFs data) {}

    private final BlockSource source;

    public UnixFsReader(BlockSource source) {
        this.source = source;
    }

    static IOException wrong(Cid cid, String why) {
        return new IOException("%s is not a valid UnixFS node: %s".formatted(cid, why));
    }

    Node node(Cid cid) throws IOException {
        if (cid.codec() != Multicodec.DAG_PB.code()) {
            throw wrong(cid, "it is neither dag-pb nor raw");
        }
        try {
            DagPb links = DagPb.decode(source.get(cid).data());
            UnixFs data = UnixFs.decode(
                    links.data().orElseThrow(() -> new IllegalArgumentException("it has no UnixFS data")));
            return new Node(links, data);
        } catch (IllegalArgumentException e) {
            throw new IOException(wrong(cid, e.getMessage()).getMessage(), e);
        }
    }

    static boolean isRaw(Cid cid) {
        return cid.codec() == Multicodec.RAW.code();
    }

    public Stat stat(Cid cid) throws IOException {
        if (isRaw(cid)) {
            return new Stat(Type.FILE, source.get(cid).data().length);
        }
        Node node = node(cid);
        Type type = node.data().type() == Type.RAW ? Type.FILE : node.data().type();
        return new Stat(type, type == Type.FILE ? size(cid, node) : 0);
    }

    /// Whether it has entries. What is no part of a file system has none, and is no error.
    public boolean isDirectory(Cid cid) throws IOException {
        if (cid.codec() != Multicodec.DAG_PB.code()) {
            return false;
        }
        byte[] block = source.get(cid).data();
        try {
            Optional<Type> type = DagPb.decode(block).data().map(UnixFs::decode).map(UnixFs::type);
            return type.filter(is -> is == Type.DIRECTORY || is == Type.HAMT_SHARD)
                    .isPresent();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static long size(Cid cid, Node node) throws IOException {
        long size = node.data().data().map(bytes -> bytes.length).orElse(0);
        if (node.data().sizes().size() != node.links().links().size()) {
            throw wrong(cid, "it lacks the size of a part");
        }
        if (node.links().links().stream()
                .anyMatch(link -> !link.name().orElse("").isEmpty())) {
            throw wrong(cid, "a link to a part of a file has a name");
        }
        for (long part : node.data().sizes()) {
            size += part;
            if (size < 0) {
                throw wrong(cid, "its declared size is out of range");
            }
        }
        if (size != node.data().size().orElse(0)) {
            throw wrong(cid, "the sizes of its parts do not add up to its size");
        }
        return size;
    }

    /// Writes a part of a file: see [#open].
    public void read(Cid file, long from, long to, OutputStream out) throws IOException {
        FileContent content = open(file, from, to);
        for (Optional<Part> part; (part = content.next()).isPresent(); ) {
            part.get().writeTo(out);
        }
    }

    /// A part of a file; only the blocks that have something of it are asked for.
    ///
    /// @param from which byte is the first one
    /// @param to the one after the last; beyond the end of the file stands for that
    public FileContent open(Cid file, long from, long to) throws IOException {
        Stat stat = stat(file);
        if (stat.type() != Type.FILE) {
            throw wrong(file, "it is not a file");
        }
        long size = stat.size();
        if (from < 0 || from > to) {
            throw new IllegalArgumentException("invalid byte range %d to %d".formatted(from, to));
        }
        return new FileContent(source, this, file, size, from, Math.min(to, size));
    }

    /// Where a symlink leads.
    public String target(Cid symlink) throws IOException {
        Node node = node(symlink);
        if (node.data().type() != Type.SYMLINK) {
            throw wrong(symlink, "it is not a symlink");
        }
        return NameBytes.decode(node.data().data().orElse(new byte[0]));
    }

    /// The entries of a directory, in their order; of two of one name the first.
    public List<Link> list(Cid directory) throws IOException {
        return list(directory, Integer.MAX_VALUE);
    }

    /// The first entries of a directory.
    ///
    /// @param most how many; no block is asked for when there are as many
    public List<Link> list(Cid directory, int most) throws IOException {
        var listing = new Listing(most);
        list(directory, listing, 0);
        return listing.found;
    }

    private static final class Listing {
        /// Blocks of a trie without an entry that are read at most: few blocks can be linked without end.
        private static final int MAX_EMPTY = 1_000;

        private final int most;
        private final List<Link> found = new ArrayList<>();
        private final Set<String> names = new HashSet<>();
        private long nodes;

        private Listing(int most) {
            this.most = most;
        }

        private boolean isFull() {
            return found.size() >= most;
        }

        private void add(Link link, String name) {
            if (names.add(name)) {
                found.add(new Link(link.cid(), Optional.of(name), link.size()));
            }
        }
    }

    private void list(Cid cid, Listing listing, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw wrong(cid, "it is more than %d blocks deep".formatted(MAX_DEPTH));
        }
        if (listing.nodes++ > Listing.MAX_EMPTY + 2L * listing.found.size()) {
            throw wrong(cid, "it belongs to a HAMT that has more blocks than entries");
        }
        Node node = node(cid);
        int prefix = prefix(cid, node.data());
        for (Link link : node.links().links()) {
            if (listing.isFull()) {
                return;
            }
            String name = link.name().orElse("");
            if (name.length() < prefix) {
                throw wrong(cid, "a HAMT link name lacks its bucket prefix");
            }
            if (prefix > 0 && name.length() == prefix) {
                list(link.cid(), listing, depth + 1);
            } else {
                listing.add(link, name.substring(prefix));
            }
        }
    }

    /// How many characters of names say the place in a trie; 0 for a plain directory.
    private static int prefix(Cid cid, UnixFs data) throws IOException {
        return switch (data.type()) {
            case DIRECTORY -> 0;
            case HAMT_SHARD -> {
                long fanout = data.fanout().orElse(0);
                if (fanout < 8 || fanout > 1_024 || Long.bitCount(fanout) != 1) {
                    throw wrong(cid, "the fanout of a HAMT must be a power of two from 8 to 1024");
                }
                yield Long.toHexString(fanout - 1).length();
            }
            default -> throw wrong(cid, "it is not a directory");
        };
    }

    /// The entry of that name. Of a trie only the blocks on the way are asked for.
    public Optional<Link> find(Cid directory, String name) throws IOException {
        long hash = Murmur3.hash(NameBytes.encode(name));
        int used = 0;
        Cid at = directory;
        while (true) {
            Node node = node(at);
            int prefix = prefix(at, node.data());
            String wanted = name;
            if (prefix > 0) {
                int bits = Long.numberOfTrailingZeros(node.data().fanout().orElseThrow());
                if (used + bits > Long.SIZE) {
                    return Optional.empty();
                }
                long place = hash << used >>> Long.SIZE - bits;
                used += bits;
                wanted = ("%0" + prefix + "X").formatted(place);
            }
            String below = wanted;
            Optional<Link> found = node.links().links().stream()
                    .filter(link -> link.name().orElse("").equals(prefix > 0 ? below + name : below))
                    .findFirst();
            Optional<Link> shard = node.links().links().stream()
                    .filter(link -> prefix > 0 && link.name().orElse("").equals(below))
                    .findFirst();
            if (found.isPresent() || shard.isEmpty()) {
                return found.map(link -> new Link(link.cid(), Optional.of(name), link.size()));
            }
            at = shard.get().cid();
        }
    }

    /// What a path leads to, from a directory on. Symlinks are not followed.
    ///
    /// @param path names divided by `/`; `.` stays where it is, and `..` goes back, but not out of the directory
    public Cid resolve(Cid root, String path) throws IOException {
        List<Cid> way = new ArrayList<>(List.of(root));
        for (String name : path.split("/")) {
            if (name.equals("..")) {
                if (way.size() == 1) {
                    throw new IOException("The path %s leads out of %s.".formatted(path, root));
                }
                way.removeLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                Cid here = way.getLast();
                way.add(find(here, name)
                        .orElseThrow(() -> new IOException("There is no %s in %s.".formatted(name, here)))
                        .cid());
            }
        }
        return way.getLast();
    }
}
