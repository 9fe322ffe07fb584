package network.mycelium.ipfs.core.car;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.Ipld.Fields;
import network.mycelium.ipfs.core.ipld.Ipld.Int;
import network.mycelium.ipfs.core.ipld.Ipld.Items;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Varint;

/// Writes a CAR of version 1. Not thread-safe. The caller closes the stream.
public final class CarWriter {
    private final OutputStream out;
    private long written;

    /// @param roots what the file is about; none is allowed
    public CarWriter(OutputStream out, List<Cid> roots) throws IOException {
        this.out = out;
        List<Ipld> links =
                roots.stream().map(root -> (Ipld) new Ipld.Link(root)).toList();
        section(DagCbor.encode(new Fields(Map.of("roots", new Items(links), "version", new Int(1)))), new byte[0]);
    }

    public void put(Block block) throws IOException {
        section(block.cid().bytes(), block.data());
    }

    /// How many bytes there are so far.
    long written() {
        return written;
    }

    private void section(byte[] head, byte[] data) throws IOException {
        byte[] length = Varint.of((long) head.length + data.length);
        written += length.length + head.length + data.length;
        out.write(length);
        out.write(head);
        out.write(data);
    }
}
