package network.mycelium.ipfs.core.unixfs;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;

/// Changes the entries of a stored directory. The result has the CID that adding the same entries gives. Of a HAMT,
/// only the blocks on the way to a changed entry are rewritten. Thread-safe if the source and the sink are.
public final class DirectoryEditor {
    /// A directory with more entries exceeds one block, whatever their names.
    private static final int MAX_PLAIN_ENTRIES = 8_000;

    private final BlockSink sink;
    private final UnixFsReader reader;

    /// @param source also returns the blocks that were put into the sink
    public DirectoryEditor(BlockSource source, BlockSink sink) {
        this.sink = sink;
        this.reader = new UnixFsReader(source);
    }

    /// Creates an empty directory with a CID of this version.
    public Entry empty(int version) throws IOException {
        return new DirectoryBuilder(profile(version), sink).finish();
    }

    static Profile profile(int version) {
        return version == 0 ? Profile.V0_2015 : Profile.V1_2025;
    }

    /// Adds, replaces and removes entries.
    ///
    /// @param changes the new entry of each name; empty removes it
    public Entry change(Cid directory, Map<String, Optional<Entry>> changes) throws IOException {
        UnixFs data = reader.node(directory).data();
        if (data.type() != Type.HAMT_SHARD) {
            return rebuild(directory, reader.list(directory), changes, sink);
        }
        // The reader validates the fanout.
        reader.list(directory, 1);
        var hamt = new Hamt(profile(directory.version()), data);
        Entry changed = hamt.store(hamt.apply(hamt.buckets(directory), changes, 0), true);
        return changes.containsValue(Optional.<Entry>empty()) ? flattened(changed) : changed;
    }

    private Entry rebuild(Cid directory, List<Link> links, Map<String, Optional<Entry>> changes, BlockSink to)
            throws IOException {
        UnixFs data = reader.node(directory).data();
        var builder =
                new DirectoryBuilder(profile(directory.version()), new Metadata(data.mode(), data.modified()), to);
        for (Link link : links) {
            String name = link.name().orElseThrow();
            if (!changes.containsKey(name)) {
                builder.add(name, entry(link));
            }
        }
        changes.forEach((name, entry) -> entry.ifPresent(present -> builder.add(name, present)));
        return builder.finish();
    }

    private static Entry entry(Link link) {
        return new Entry(link.cid(), 0, link.size().orElse(0));
    }

    /// A HAMT whose entries fit into one block becomes a plain directory.
    private Entry flattened(Entry hamt) throws IOException {
        List<Link> links = reader.list(hamt.cid(), MAX_PLAIN_ENTRIES);
        long least = links.stream()
                .mapToLong(
                        link -> link.name().orElseThrow().length() + link.cid().bytes().length)
                .sum();
        if (links.size() == MAX_PLAIN_ENTRIES || least > Profile.MAX_DIRECTORY) {
            return hamt;
        }
        List<Block> blocks = new ArrayList<>();
        Entry plain = rebuild(hamt.cid(), links, Map.of(), blocks::add);
        if (blocks.size() > 1) {
            return hamt;
        }
        sink.put(blocks.getFirst());
        return plain;
    }

    /// The content of a bucket.
    ///
    /// @param name of the entry; empty for a shard of the next level
    private record Slot(String name, Entry entry) {}

    private final class Hamt {
        private final Profile profile;
        private final UnixFs root;
        private final int fanout;
        private final int bits;
        private final int digits;

        private Hamt(Profile profile, UnixFs root) {
            this.profile = profile;
            this.root = root;
            this.fanout = (int) root.fanout().orElseThrow();
            this.bits = Integer.numberOfTrailingZeros(fanout);
            this.digits = Integer.toHexString(fanout - 1).length();
        }

        private SortedMap<Integer, Slot> buckets(Cid shard) throws IOException {
            SortedMap<Integer, Slot> buckets = new TreeMap<>();
            for (Link link : reader.node(shard).links().links()) {
                String name = link.name().orElse("");
                String prefix = name.substring(0, Math.min(digits, name.length()));
                if (!prefix.matches("[0-9A-F]{" + digits + "}") || Integer.parseInt(prefix, 16) >= fanout) {
                    throw UnixFsReader.wrong(shard, "a HAMT link name lacks its bucket prefix");
                }
                buckets.put(Integer.parseInt(prefix, 16), new Slot(name.substring(digits), entry(link)));
            }
            return buckets;
        }

        private SortedMap<Integer, Slot> apply(
                SortedMap<Integer, Slot> buckets, Map<String, Optional<Entry>> changes, int level) throws IOException {
            if ((level + 1) * bits > Long.SIZE) {
                throw new IOException("The names %s have the same hash".formatted(changes.keySet()));
            }
            Map<Integer, Map<String, Optional<Entry>>> groups = new TreeMap<>();
            changes.forEach((name, entry) -> {
                long hash = Murmur3.hash(NameBytes.encode(name));
                int bucket = (int) ((hash << (level * bits)) >>> (Long.SIZE - bits));
                groups.computeIfAbsent(bucket, _ -> new HashMap<>()).put(name, entry);
            });
            for (Map.Entry<Integer, Map<String, Optional<Entry>>> group : groups.entrySet()) {
                slot(Optional.ofNullable(buckets.remove(group.getKey())), group.getValue(), level)
                        .ifPresent(slot -> buckets.put(group.getKey(), slot));
            }
            return buckets;
        }

        private Optional<Slot> slot(Optional<Slot> old, Map<String, Optional<Entry>> changes, int level)
                throws IOException {
            SortedMap<Integer, Slot> below = new TreeMap<>();
            if (old.isPresent() && old.get().name().isEmpty()) {
                below = buckets(old.get().entry().cid());
            } else {
                old.ifPresent(slot -> changes.putIfAbsent(slot.name(), Optional.of(slot.entry())));
                changes.values().removeIf(Optional::isEmpty);
                if (changes.size() < 2) {
                    return changes.entrySet().stream()
                            .map(one -> new Slot(one.getKey(), one.getValue().orElseThrow()))
                            .findAny();
                }
            }
            below = apply(below, changes, level + 1);
            if (below.size() < 2
                    && below.values().stream().noneMatch(slot -> slot.name().isEmpty())) {
                return below.values().stream().findAny();
            }
            return Optional.of(new Slot("", store(below, false)));
        }

        private Entry store(SortedMap<Integer, Slot> buckets, boolean isRoot) throws IOException {
            List<Link> links = new ArrayList<>();
            BigInteger taken = BigInteger.ZERO;
            for (Map.Entry<Integer, Slot> bucket : buckets.entrySet()) {
                Slot slot = bucket.getValue();
                String hex = Integer.toHexString(bucket.getKey()).toUpperCase(Locale.ROOT);
                String prefix = "0".repeat(digits - hex.length()) + hex;
                links.add(Link.of(
                        slot.entry().cid(), prefix + slot.name(), slot.entry().total()));
                taken = taken.setBit(bucket.getKey());
            }
            byte[] field = taken.toByteArray();
            var data = new UnixFs(
                    Type.HAMT_SHARD,
                    Optional.of(field[0] == 0 ? Arrays.copyOfRange(field, 1, field.length) : field),
                    OptionalLong.empty(),
                    List.of(),
                    root.hash(),
                    root.fanout(),
                    isRoot ? root.mode() : OptionalInt.empty(),
                    isRoot ? root.modified() : Optional.empty());
            return NodeEditor.store(profile.version(), links, data, sink);
        }
    }
}
