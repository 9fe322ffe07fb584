package network.mycelium.ipfs.core.unixfs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Makes a directory of its entries, in one block or as a trie: see [Profile]. One thread at a time.
public final class DirectoryBuilder {
    static final int FANOUT = 256;
    /// Eight bits of the hash each. Names that agree in all of it cannot be told apart.
    private static final int LEVELS = Long.BYTES;

    private final Profile profile;
    private final BlockSink sink;
    private final Map<String, Entry> entries =
            new TreeMap<>((one, other) -> Arrays.compareUnsigned(NameBytes.encode(one), NameBytes.encode(other)));

    private final Metadata metadata;

    public DirectoryBuilder(Profile profile, BlockSink sink) {
        this(profile, Metadata.NONE, sink);
    }

    public DirectoryBuilder(Profile profile, Metadata metadata, BlockSink sink) {
        this.metadata = metadata;
        this.profile = profile;
        this.sink = sink;
    }

    /// @throws IllegalArgumentException if the name is none that an entry can have, or is there already
    public DirectoryBuilder add(String name, Entry entry) {
        if (name.isEmpty() || name.equals(".") || name.equals("..") || name.contains("/") || name.indexOf(0) >= 0) {
            throw new IllegalArgumentException("Invalid name for a directory entry: '%s'".formatted(name));
        }
        if (entries.putIfAbsent(name, entry) != null) {
            throw new IllegalArgumentException("Duplicate directory entry '%s'".formatted(name));
        }
        return this;
    }

    /// A link to a path, as an entry.
    public static Entry symlink(String target, Profile profile, BlockSink sink) throws IOException {
        return symlink(target, Metadata.NONE, profile, sink);
    }

    public static Entry symlink(String target, Metadata metadata, Profile profile, BlockSink sink) throws IOException {
        UnixFs data = UnixFs.of(Type.SYMLINK, Optional.of(NameBytes.encode(target)), OptionalLong.empty(), List.of())
                .with(metadata);
        Block block = profile.block(Multicodec.DAG_PB, new DagPb(List.of(), Optional.of(data.encode())).encode());
        sink.put(block);
        return new Entry(block.cid(), 0, block.data().length);
    }

    public Entry finish() throws IOException {
        List<Link> links = new ArrayList<>();
        long size = 0;
        for (Map.Entry<String, Entry> one : entries.entrySet()) {
            Entry entry = one.getValue();
            links.add(Link.of(entry.cid(), one.getKey(), entry.total()));
            size += NameBytes.encode(one.getKey()).length + entry.cid().bytes().length;
        }
        UnixFs data = UnixFs.of(Type.DIRECTORY, Optional.empty(), OptionalLong.empty(), List.of())
                .with(metadata);
        byte[] bytes = new DagPb(links, Optional.of(data.encode())).encode();
        if ((profile.countsLinks() ? size : bytes.length) > Profile.MAX_DIRECTORY) {
            return sharded();
        }
        return put(bytes, links);
    }

    /// As a trie, however small.
    Entry sharded() throws IOException {
        List<Named> all = entries.entrySet().stream()
                .map(one -> new Named(one.getKey(), Murmur3.hash(NameBytes.encode(one.getKey())), one.getValue()))
                .toList();
        return shard(all, 0);
    }

    private Entry put(byte[] bytes, List<Link> links) throws IOException {
        Block block = profile.block(Multicodec.DAG_PB, bytes);
        sink.put(block);
        long below = links.stream().mapToLong(link -> link.size().orElse(0)).sum();
        return new Entry(block.cid(), 0, bytes.length + below);
    }

    private record Named(String name, long hash, Entry entry) {
        /// In which place it is, by the next bits of the hash from its top on.
        int place(int level) {
            return (int) (hash >>> 8 * (LEVELS - 1 - level)) & FANOUT - 1;
        }
    }

    /// The trie of these entries, whose places above this level are the same.
    private Entry shard(List<Named> all, int level) throws IOException {
        if (level == LEVELS) {
            throw new IllegalArgumentException("The names %s and %s have the same hash"
                    .formatted(all.get(0).name(), all.get(1).name()));
        }
        Map<Integer, List<Named>> places = new TreeMap<>();
        all.forEach(one -> places.computeIfAbsent(one.place(level), place -> new ArrayList<>())
                .add(one));
        List<Link> links = new ArrayList<>();
        for (Map.Entry<Integer, List<Named>> place : places.entrySet()) {
            String prefix = "%02X".formatted(place.getKey());
            List<Named> here = place.getValue();
            if (here.size() == 1) {
                Named one = here.getFirst();
                links.add(Link.of(
                        one.entry().cid(), prefix + one.name(), one.entry().total()));
            } else {
                Entry below = shard(here, level + 1);
                links.add(Link.of(below.cid(), prefix, below.total()));
            }
        }
        UnixFs data = new UnixFs(
                Type.HAMT_SHARD,
                Optional.of(taken(places)),
                OptionalLong.empty(),
                List.of(),
                OptionalLong.of(Murmur3.CODE),
                OptionalLong.of(FANOUT),
                level == 0 ? metadata.mode() : OptionalInt.empty(),
                level == 0 ? metadata.modified() : Optional.empty());
        return put(new DagPb(links, Optional.of(data.encode())).encode(), links);
    }

    /// One large number with a bit for each place, without the zeros before it.
    private static byte[] taken(Map<Integer, ?> places) {
        byte[] bits = new byte[FANOUT / 8];
        for (int place : places.keySet()) {
            bits[bits.length - 1 - place / 8] |= (byte) (1 << place % 8);
        }
        int zeros = 0;
        while (zeros < bits.length && bits[zeros] == 0) {
            zeros++;
        }
        return Arrays.copyOfRange(bits, zeros, bits.length);
    }
}
