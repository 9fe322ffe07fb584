package network.mycelium.ipfs.content;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import network.mycelium.ipfs.content.dag.DagWalk;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.car.CarWriter;
import network.mycelium.ipfs.core.car.IndexedCarWriter;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.unixfs.FileContent;
import network.mycelium.ipfs.core.unixfs.UnixFs;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.exchange.Session;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Reads related content. Fetched blocks are retained at least until this is closed. Thread-safe, but each stream
/// belongs to one thread.
///
/// All methods throw an [IOException] if a block cannot be had in time or is damaged, and a [NotThereException] if
/// there is no such thing.
public final class Reading implements AutoCloseable {
    private final BlockSource blocks;
    private final Runnable end;
    private final UnixFsReader files;
    private final Resolver resolver;

    Reading(Session session) {
        this(session, session::close);
    }

    /// Reads from wherever blocks are.
    ///
    /// @param end run when this is closed
    public Reading(BlockSource blocks, Runnable end) {
        this.blocks = blocks;
        this.end = end;
        this.files = new UnixFsReader(blocks);
        this.resolver = new Resolver(blocks, files);
    }

    /// The blocks themselves.
    public BlockSource blocks() {
        return blocks;
    }

    /// Follows a path, through directories and values. Symlinks are not followed.
    public ResolvedPath resolve(ContentPath path) throws IOException {
        return resolve(path, block -> {});
    }

    /// The same.
    ///
    /// @param way told of the root, and of each block that a name leads to
    public ResolvedPath resolve(ContentPath path, Consumer<Cid> way) throws IOException {
        return resolver.resolve(path, way, false);
    }

    /// The same for the `dag` commands, where a name may also be a field of a dag-pb node, such as `Links`.
    public ResolvedPath resolveValue(ContentPath path) throws IOException {
        return resolver.resolve(path, block -> {}, true);
    }

    /// The same for a path that leads to a whole block, as that of each file does.
    public Cid find(ContentPath path) throws IOException {
        ResolvedPath place = resolve(path);
        if (!place.within().isEmpty()) {
            throw new NotThereException("%s is a part of the value %s, not a file.".formatted(path, place.cid()));
        }
        return place.cid();
    }

    public Stat stat(Cid cid) throws IOException {
        UnixFsReader.Stat stat = files.stat(cid);
        Block block = blocks.get(cid);
        if (cid.codec() == Multicodec.RAW.code()) {
            int size = block.data().length;
            return new Stat(cid, Type.FILE, size, size, 0, OptionalInt.empty(), Optional.empty());
        }
        DagPb node = DagPb.decode(block.data());
        UnixFs data = UnixFs.decode(node.data().orElseThrow());
        long cumulative = node.links().stream()
                .mapToLong(link -> Math.max(0, link.size().orElse(0)))
                .reduce(block.data().length, Reading::sum);
        return new Stat(cid, stat.type(), stat.size(), cumulative, node.links().size(), data.mode(), data.modified());
    }

    /// The same for an entry of a directory, which may link to any block.
    ///
    /// @return empty if the block is not UnixFS
    public Optional<Stat> statEntry(Cid cid) throws IOException {
        boolean isUnixFs = cid.codec() == Multicodec.RAW.code() || cid.codec() == Multicodec.DAG_PB.code();
        return isUnixFs ? Optional.of(stat(cid)) : Optional.empty();
    }

    private static long sum(long one, long other) {
        return one + other < 0 ? Long.MAX_VALUE : one + other;
    }

    /// The entries of a directory, in their order; of two of one name the first.
    public List<Item> list(Cid directory) throws IOException {
        return files.list(directory).stream()
                .map(link -> new Item(
                        link.name().orElseThrow(), link.cid(), link.size().orElse(0)))
                .toList();
    }

    /// The content of a file. Blocks are fetched while those before them are read.
    public InputStream open(Cid file) throws IOException {
        return open(file, 0, Long.MAX_VALUE);
    }

    /// @param from which byte is the first one
    /// @param to the one after the last; beyond the end of the file stands for that
    public InputStream open(Cid file, long from, long to) throws IOException {
        return new FileStream(files.open(file, from, to));
    }

    FileContent content(Cid file) throws IOException {
        return files.open(file, 0, Long.MAX_VALUE);
    }

    /// The same, into a stream, which saves a copy.
    public void read(Cid file, long from, long to, OutputStream out) throws IOException {
        files.read(file, from, to, out);
    }

    /// Where a symlink leads.
    public String target(Cid symlink) throws IOException {
        return files.target(symlink);
    }

    /// What a block, or a part of it, has as a value.
    public Ipld value(ResolvedPath place) throws IOException {
        return resolver.value(place);
    }

    /// Writes all blocks that these lead to as a CAR of version 1, each once, those above before those below.
    ///
    /// @return how many blocks there were
    public long writeCar(List<Cid> roots, OutputStream out) throws IOException {
        return walk(roots, new CarWriter(out, roots)::put);
    }

    /// The same as a CAR of version 2, with an index by which single blocks are found.
    ///
    /// @param file empty; the caller closes it
    /// @param progress told how many bytes more were written
    public long writeIndexedCar(List<Cid> roots, FileChannel file, LongConsumer progress) throws IOException {
        var out = new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16);
        var car = new IndexedCarWriter(out, roots);
        long count = walk(roots, block -> {
            car.put(block);
            progress.accept(block.data().length);
        });
        ByteBuffer header = ByteBuffer.wrap(car.finish());
        out.flush();
        while (header.hasRemaining()) {
            file.write(header, header.position());
        }
        return count;
    }

    private long walk(List<Cid> roots, BlockSink sink) throws IOException {
        long[] count = new long[1];
        var walk = new DagWalk(
                blocks,
                block -> {
                    sink.put(block);
                    count[0]++;
                },
                false);
        for (Cid root : roots) {
            walk.walk(root, DagWalk.Scope.ALL);
        }
        return count[0];
    }

    /// Writes a file, or a directory with all in it, to this machine. What has the name `target` afterwards is whole:
    /// until then it has another one, and is removed if this fails.
    ///
    /// @param target where nothing is yet
    /// @param progress told how many bytes more were written
    /// @return the symlinks that were left out, since they lead out of the tree
    public List<String> writeTo(Cid root, Path target, Symlinks symlinks, LongConsumer progress) throws IOException {
        return FileTarget.write(root, this, target, symlinks, progress);
    }

    public List<String> writeTo(Cid root, Path target) throws IOException {
        return writeTo(root, target, Symlinks.INSIDE, bytes -> {});
    }

    /// Writes the same as a tar archive. Equal trees give equal archives.
    ///
    /// @param name what the root is called in it
    public List<String> writeTar(Cid root, String name, Symlinks symlinks, OutputStream out) throws IOException {
        var tar = new TarTarget(out);
        List<String> leftOut = TreeWalk.give(root, name, this, tar, symlinks);
        tar.finish();
        return leftOut;
    }

    /// The same with all symlinks, for a client that cannot be told of omissions and unpacks the archive itself.
    /// Names such as `../file` are resolved if they stay inside the root, as the gateway specification requires.
    public void writeTar(Cid root, String name, OutputStream out) throws IOException {
        var tar = new TarTarget(out);
        TreeWalk.giveResolved(root, name, this, tar);
        tar.finish();
    }

    @Override
    public void close() {
        end.run();
    }
}
