package network.mycelium.ipfs.core.unixfs;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Changes the first block of a stored file, directory or symlink. Thread-safe if the source and the sink are.
public final class NodeEditor {
    private final BlockSource source;
    private final BlockSink sink;
    private final UnixFsReader reader;

    public NodeEditor(BlockSource source, BlockSink sink) {
        this.source = source;
        this.sink = sink;
        this.reader = new UnixFsReader(source);
    }

    static Entry store(int version, List<Link> links, UnixFs data, BlockSink sink) throws IOException {
        Block block = DirectoryEditor.profile(version)
                .block(Multicodec.DAG_PB, new DagPb(links, Optional.of(data.encode())).encode());
        sink.put(block);
        return new Entry(block.cid(), data.size().orElse(0), total(block, links));
    }

    private static long total(Block block, List<Link> links) {
        return block.data().length
                + links.stream().mapToLong(link -> link.size().orElse(0)).sum();
    }

    /// What a directory needs to link to a node.
    ///
    /// @throws IOException if it is not UnixFS
    public Entry entry(Cid cid) throws IOException {
        long size = reader.stat(cid).size();
        List<Link> links =
                UnixFsReader.isRaw(cid) ? List.of() : reader.node(cid).links().links();
        return new Entry(cid, size, total(source.get(cid), links));
    }

    /// Sets the mode and the modification time that are present. A raw block becomes a dag-pb file.
    public Entry withMetadata(Cid cid, Metadata changes) throws IOException {
        List<Link> links = List.of();
        UnixFs data;
        if (UnixFsReader.isRaw(cid)) {
            byte[] content = source.get(cid).data();
            data = UnixFs.of(Type.FILE, Optional.of(content), OptionalLong.of(content.length), List.of());
        } else {
            UnixFsReader.Node node = reader.node(cid);
            links = node.links().links();
            data = node.data();
        }
        var metadata = new Metadata(
                changes.mode().isPresent() ? changes.mode() : data.mode(),
                changes.modified().isPresent() ? changes.modified() : data.modified());
        return store(cid.version(), links, data.with(metadata), sink);
    }

    /// The same dag-pb node with a CID of this version.
    public Entry withVersion(Cid cid, int version) throws IOException {
        UnixFsReader.Node node = reader.node(cid);
        return store(version, node.links().links(), node.data(), sink);
    }
}
