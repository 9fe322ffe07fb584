package network.mycelium.ipfs.replication.mfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.replication.mfs.TreeEdit.Write;
import network.mycelium.ipfs.replication.mfs.TreeReplica.Change;
import network.mycelium.ipfs.replication.mfs.VersionStore.Workspace;
import network.mycelium.libp2p.multiformats.Cid;

/// A real [TreeReplica] on a disk in memory, which collects all garbage after each operation.
final class SimulatedReplica implements VersionStore {
    private final Map<Cid, Block> disk = new HashMap<>();
    private final Set<Cid> pins = new LinkedHashSet<>();
    private final Random random;
    private Map<Cid, Block> peer = Map.of();
    TreeReplica replica;
    /// Whether unpinning has no effect, as if the node had crashed before it.
    boolean keepsPins;

    SimulatedReplica(Random random) {
        this.random = random;
        restart();
    }

    void restart() {
        replica = new TreeReplica(this, random.nextLong());
    }

    /// A node that starts from a copy of this disk.
    SimulatedReplica copy() {
        var copy = new SimulatedReplica(random);
        copy.disk.putAll(disk);
        copy.pins.addAll(pins);
        return copy;
    }

    @Override
    public Workspace open(Duration timeout) {
        return new Workspace() {
            @Override
            public Block get(Cid cid) throws IOException {
                if (cid.equals(TreeVersion.EMPTY.root())) {
                    return TreeVersion.EMPTY_DIRECTORY;
                }
                return Optional.ofNullable(disk.computeIfAbsent(cid, peer::get))
                        .orElseThrow(() -> new IOException(cid + " is missing"));
            }

            @Override
            public void put(Block block) {
                disk.put(block.cid(), block);
            }

            @Override
            public void close() {
                Set<Cid> kept = new HashSet<>();
                pins.forEach(pin -> reach(pin, this, kept));
                disk.keySet().retainAll(kept);
            }
        };
    }

    private static void reach(Cid cid, BlockSource source, Set<Cid> seen) {
        try {
            if (!Dot.isDot(cid) && seen.add(cid)) {
                Links.of(source.get(cid)).forEach(link -> reach(link, source, seen));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void pin(Cid root, BlockSource source) {
        reach(root, source, new HashSet<>());
        pins.add(root);
    }

    @Override
    public void unpin(Cid root) {
        if (!keepsPins) {
            pins.remove(root);
        }
    }

    @Override
    public List<Cid> pinned() {
        return List.copyOf(pins);
    }

    TreeVersion version() {
        try {
            return replica.current();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void change(Change change) {
        version();
        try (Workspace blocks = open(Duration.ZERO)) {
            replica.change(blocks, change);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(String path, String text) {
        change(edit -> edit.write(
                MfsPath.parse(path),
                new ByteArrayInputStream(text.getBytes(UTF_8)),
                new Write(0, true, true, true, 1, Optional.empty()),
                Instant.EPOCH));
    }

    void remove(String path) {
        change(edit -> edit.remove(MfsPath.parse(path), true, true));
    }

    void pull(SimulatedReplica other) {
        version();
        TreeVersion offered = TreeVersion.parse(other.version().block().data());
        peer = other.disk;
        try (Workspace blocks = open(Duration.ZERO)) {
            replica.merge(offered, blocks, blocks);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            peer = Map.of();
        }
    }

    /// The text of each file by its path. An empty directory has the text `/`.
    Map<String, String> files() {
        Cid root = version().root();
        try (Workspace blocks = open(Duration.ZERO)) {
            Map<String, String> files = new TreeMap<>();
            collect(new UnixFsReader(blocks), root, "", files);
            files.remove("");
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void collect(UnixFsReader reader, Cid cid, String path, Map<String, String> files)
            throws IOException {
        if (!reader.isDirectory(cid)) {
            var text = new ByteArrayOutputStream();
            reader.read(cid, 0, Long.MAX_VALUE, text);
            files.put(path, text.toString(UTF_8));
            return;
        }
        List<Link> links = reader.list(cid);
        if (links.isEmpty()) {
            files.put(path, "/");
        }
        for (Link link : links) {
            collect(reader, link.cid(), path + "/" + link.name().orElseThrow(), files);
        }
    }
}
