package network.mycelium.ipfs.provider.names;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.ipfs.content.CarImport;
import network.mycelium.ipfs.content.dag.DagWalk;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.car.CarWriter;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Hold;
import network.mycelium.libp2p.multiformats.Cid;

/// Pins with their content as one stream: the number of pins, each pin, and then a CAR with all blocks.
record PinArchive(BlockStore store) {
    enum Kind {
        RECURSIVE,
        DIRECT,
        /// An internal pin, whose name is its owner.
        HELD,
        /// A version of the mutable file system.
        FILES
    }

    /// @param storage its storage class; empty if the network does not replicate it
    record Entry(Kind kind, Cid root, String name, String storage) {}

    /// Pins an entry whose blocks are in the store.
    interface Pinner {
        void pin(Entry entry) throws IOException;
    }

    void write(List<Entry> entries, BlockSource blocks, OutputStream out) throws IOException {
        var data = new DataOutputStream(out);
        data.writeInt(entries.size());
        for (Entry entry : entries) {
            for (String field : List.of(entry.kind.name(), entry.root.toString(), entry.name, entry.storage)) {
                data.writeUTF(field);
            }
        }
        var car = new CarWriter(data, List.of());
        var walk = new DagWalk(blocks, car::put, false);
        for (Entry entry : entries) {
            // Not by the walk, which would then skip what is below a block that a recursive pin has too.
            if (entry.kind == Kind.DIRECT) {
                car.put(blocks.get(entry.root));
            } else {
                walk.walk(entry.root, DagWalk.Scope.ALL);
            }
        }
    }

    void read(InputStream in, Pinner pinner) throws IOException {
        var data = new DataInputStream(new BufferedInputStream(in));
        List<Entry> entries = new ArrayList<>();
        for (int left = data.readInt(); left > 0; left--) {
            entries.add(
                    new Entry(Kind.valueOf(data.readUTF()), Cid.parse(data.readUTF()), data.readUTF(), data.readUTF()));
        }
        try (Hold hold = store.hold()) {
            CarImport.read(data, hold);
            for (Entry entry : entries) {
                pinner.pin(entry);
            }
        }
    }
}
