package network.mycelium.ipfs.provider;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.content.AddListener;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Adding;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.store.Hold;
import network.mycelium.ipfs.store.Pins;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.storage.StorageException;

/// The pins of one holder. A root has at most one pin, so a holder pins a marker block that names the holder and links
/// to the content. The store's reference counts then keep the content until its last marker or pin is gone.
final class HeldContent implements ContentHolder {
    static final AddOptions OPTIONS = AddOptions.DEFAULT.withHidden(true).withPin(Optional.empty());

    private static final String OWNER = "holder:";
    private static final int MAX_NAME = 200;

    private final String owner;
    private final IpfsNode node;
    private final Pins pins;
    private final Consumer<Cid> announce;

    HeldContent(String name, IpfsNode node, Consumer<Cid> announce) {
        if (name.isEmpty() || name.length() > MAX_NAME) {
            throw new IllegalArgumentException(
                    "Invalid holder name of %d characters: expected 1 to %d".formatted(name.length(), MAX_NAME));
        }
        this.owner = OWNER + name;
        this.node = node;
        this.pins = node.store().pins();
        this.announce = announce;
    }

    static List<String> names(Pins pins, String prefix) throws IOException {
        try {
            return pins.internalOwners(OWNER + prefix).stream()
                    .map(owner -> owner.substring(OWNER.length()))
                    .toList();
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private interface Source {
        Entry addTo(Adding adding) throws IOException;
    }

    private Cid addAndPin(Source source) throws IOException {
        try (Adding adding = node.content().add(OPTIONS, AddListener.NONE)) {
            Entry root = source.addTo(adding);
            adding.keep(root);
            pin(root.cid());
            return root.cid();
        }
    }

    @Override
    public Cid add(InputStream content) throws IOException {
        return addAndPin(adding -> adding.file(content, Metadata.NONE));
    }

    @Override
    public Cid add(Path path) throws IOException {
        Path real = path.toRealPath();
        long before = fingerprint(real);
        return addAndPin(adding -> {
            Entry root = adding.path(real);
            if (fingerprint(real) != before) {
                throw new IOException(
                        "%s changed while it was added. Retry when nothing writes to it.".formatted(path));
            }
            return root;
        });
    }

    /// Summarises the names, sizes and modification times in a tree.
    private static long fingerprint(Path root) throws IOException {
        long sum = 0;
        try (Stream<Path> tree = Files.walk(root)) {
            for (var paths = tree.iterator(); paths.hasNext(); ) {
                Path path = paths.next();
                var facts = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                sum += Objects.hash(path, facts.size(), facts.lastModifiedTime());
            }
        } catch (UncheckedIOException e) {
            throw new IOException("%s cannot be read: %s".formatted(root, e.getCause()), e);
        }
        return sum;
    }

    @Override
    public Cid addDirectory(Map<String, Cid> entries) throws IOException {
        try (Reading reading = node.content().read(node.patience())) {
            reading.blocks().expect(entries.values());
            return addAndPin(adding -> {
                DirectoryBuilder directory = adding.directory(Metadata.NONE);
                for (var entry : entries.entrySet()) {
                    var stat = reading.stat(entry.getValue());
                    directory.add(entry.getKey(), new Entry(stat.cid(), stat.size(), stat.cumulative()));
                }
                return directory.finish();
            });
        }
    }

    @Override
    public Cid addBlock(Multicodec codec, byte[] data) throws IOException {
        Block block = Block.of(codec, data.clone());
        try (Hold hold = node.store().hold()) {
            hold.keep(block.cid());
            pin(node.content().put(block, Optional.empty()));
        }
        return block.cid();
    }

    private Block marker(Cid root) {
        var value = new Ipld.Items(List.of(new Ipld.Text(owner), new Ipld.Link(root)));
        return Block.of(Multicodec.DAG_CBOR, DagCbor.encode(value));
    }

    @Override
    public void pin(Cid root) throws IOException {
        Block marker = marker(root);
        try (Hold hold = node.store().hold();
                Reading reading = node.content().read(node.patience())) {
            if (!pins.hasInternal(marker.cid())) {
                hold.put(marker);
                pins.addInternal(owner, marker.cid(), reading.blocks());
                announce.accept(root);
            }
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public boolean unpin(Cid root) throws IOException {
        try {
            Cid marker = marker(root).cid();
            boolean existed = pins.hasInternal(marker);
            pins.removeInternal(marker);
            return existed;
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void release() throws IOException {
        try {
            pins.internal(owner).forEach(pins::removeInternal);
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
