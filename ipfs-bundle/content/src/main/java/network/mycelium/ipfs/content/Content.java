package network.mycelium.ipfs.content;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.DagJson;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.exchange.Session;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Hold;
import network.mycelium.ipfs.store.Pins;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Adds files, directories and values, and reads them from this node or from peers. Thread-safe. Calls block on the
/// disk and the network, and end when their thread is interrupted.
public final class Content {
    private final BlockStore store;
    private final Pins pins;
    private final Exchange exchange;
    private final Consumer<Cid> pinned;

    public Content(BlockStore store, Pins pins, Exchange exchange) {
        this(store, pins, exchange, root -> {});
    }

    /// @param pinned told of each pin that was made here; must not wait
    public Content(BlockStore store, Pins pins, Exchange exchange, Consumer<Cid> pinned) {
        this.pinned = pinned;
        this.store = store;
        this.pins = pins;
        this.exchange = exchange;
    }

    /// Begins to read what belongs together. Close it.
    ///
    /// @param patience the timeout for a block; zero reads only local blocks
    public Reading read(Duration patience) {
        return new Reading(exchange.open(patience));
    }

    /// The content of a file.
    ///
    /// @return closing it ends the reading
    public InputStream open(ContentPath path, Duration patience) throws IOException {
        Reading reading = read(patience);
        try {
            return new FilterInputStream(reading.open(reading.find(path))) {
                @Override
                public void close() {
                    reading.close();
                }
            };
        } catch (IOException | RuntimeException | Error e) {
            reading.close();
            throw e;
        }
    }

    /// Begins to add what belongs together. Close it.
    public Adding add(AddOptions options, AddListener listener) {
        return new Adding(options, store, pins, pinned, listener);
    }

    /// Adds a file.
    ///
    /// @param content read to its end; the caller closes it
    public Entry add(InputStream content, AddOptions options) throws IOException {
        try (Adding adding = add(options, AddListener.NONE)) {
            Entry file = adding.file(content, Metadata.NONE);
            adding.keep(file);
            return file;
        }
    }

    /// Adds a file or a directory of this host.
    public Entry add(Path path, AddOptions options) throws IOException {
        try (Adding adding = add(options, AddListener.NONE)) {
            Entry root = adding.path(path);
            adding.keep(root);
            return root;
        }
    }

    /// Fetches all that a CID leads to, and keeps it.
    ///
    /// @param name for people; may be empty
    /// @param recursive whether what is below it is kept too
    public void pin(Cid root, String name, boolean recursive, Duration patience) throws IOException {
        pin(root, name, recursive, patience, block -> {});
    }

    /// The same with progress.
    ///
    /// @param fetched told of each block that was missing, on the calling thread
    public void pin(Cid root, String name, boolean recursive, Duration patience, BlockSink fetched) throws IOException {
        try (Session session = exchange.open(patience)) {
            pins.add(root, name, recursive, new BlockSource() {
                @Override
                public Block get(Cid cid) throws IOException {
                    Block block = session.get(cid);
                    fetched.put(block);
                    return block;
                }

                @Override
                public void expect(Collection<Cid> next) {
                    session.expect(next);
                }
            });
            pinned.accept(root);
        }
    }

    /// Stores a value.
    ///
    /// @param codec DAG_CBOR, DAG_JSON
    /// @param pin the name of its pin, if it is to have one
    public Cid put(Ipld value, Multicodec codec, Optional<String> pin) throws IOException {
        byte[] data = switch (codec) {
            case DAG_CBOR -> DagCbor.encode(value);
            case DAG_JSON -> DagJson.encode(value);
            default ->
                throw new IllegalArgumentException(
                        "Values are stored as dag-cbor or dag-json, not as %s.".formatted(codec.label()));
        };
        return put(Block.of(codec, data), pin);
    }

    /// Stores a block.
    public Cid put(Block block, Optional<String> pin) throws IOException {
        if (block.data().length > Block.MAX) {
            throw new IOException("A block is limited to %d bytes, got %d. Add it as a file."
                    .formatted(Block.MAX, block.data().length));
        }
        try (Hold hold = store.hold()) {
            hold.put(block);
            if (pin.isPresent()) {
                pin(block.cid(), pin.get(), true, Duration.ZERO);
            }
        }
        return block.cid();
    }

    /// Stores all blocks of a CAR, and pins its roots if that is wanted: then all that they lead to must be in it or
    /// here.
    ///
    /// @param in read to its end; the caller closes it
    public CarImport.Result readCar(InputStream in, Optional<String> pin) throws IOException {
        try (Hold hold = store.hold()) {
            CarImport.Result result = CarImport.read(in, hold);
            if (pin.isPresent()) {
                for (Cid root : result.roots()) {
                    pin(root, pin.get(), true, Duration.ZERO);
                }
            }
            return result;
        }
    }
}
