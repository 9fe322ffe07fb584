package network.mycelium.ipfs.content;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.DagJson;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.Ipld.Bytes;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Follows paths through directories, and through the fields, items and links of values. Symlinks are not followed.
final class Resolver {
    /// Blocks on a way that are a link and nothing else: they use up no name.
    private static final int MAX_LINKS = 4_096;

    private final BlockSource source;
    private final UnixFsReader files;

    Resolver(BlockSource source, UnixFsReader files) {
        this.source = source;
        this.files = files;
    }

    /// @param way told of the root, and of each block that a name leads to
    /// @param fields whether a name may also be a field of a dag-pb node, such as `Links`
    ResolvedPath resolve(ContentPath path, Consumer<Cid> way, boolean fields) throws IOException {
        Cid at = path.root();
        List<String> names = path.names();
        int links = 0;
        while (!names.isEmpty()) {
            way.accept(at);
            if (at.codec() == Multicodec.DAG_PB.code()) {
                Optional<Cid> entry = entry(at, names.getFirst());
                if (entry.isPresent()) {
                    at = entry.get();
                    names = names.subList(1, names.size());
                    continue;
                }
                if (!fields) {
                    throw missing(at, names.getFirst());
                }
            }
            Ipld value = value(source.get(at));
            int used = 0;
            while (used < names.size() && !(value instanceof Ipld.Link)) {
                value = step(at, value, names.get(used++));
            }
            if (!(value instanceof Ipld.Link(Cid next))) {
                return new ResolvedPath(at, names);
            }
            links += used == 0 ? 1 : 0;
            if (links > MAX_LINKS) {
                throw new NotThereException("%s follows more than %d links.".formatted(path, MAX_LINKS));
            }
            at = next;
            names = names.subList(used, names.size());
        }
        way.accept(at);
        return new ResolvedPath(at, names);
    }

    /// The entry of a directory, or the named link of any other dag-pb node.
    private Optional<Cid> entry(Cid node, String name) throws IOException {
        if (files.isDirectory(node)) {
            return files.find(node, name).map(DagPb.Link::cid);
        }
        try {
            return DagPb.decode(source.get(node).data()).links().stream()
                    .filter(link -> link.name().orElse("").equals(name))
                    .map(DagPb.Link::cid)
                    .findFirst();
        } catch (IllegalArgumentException e) {
            throw new IOException("%s is not valid dag-pb: %s".formatted(node, e.getMessage()), e);
        }
    }

    private static Ipld step(Cid at, Ipld value, String name) throws NotThereException {
        return value.at(name).orElseThrow(() -> missing(at, name));
    }

    private static NotThereException missing(Cid at, String name) {
        return new NotThereException("There is no '%s' in %s.".formatted(name, at));
    }

    Ipld value(ResolvedPath place) throws IOException {
        Ipld value = value(source.get(place.cid()));
        for (String name : place.within()) {
            value = step(place.cid(), value, name);
        }
        return value;
    }

    /// What a block has, by the codec in its name.
    static Ipld value(Block block) throws IOException {
        Cid cid = block.cid();
        // Plain CBOR is read as far as it fits the data model.
        Multicodec codec = Multicodec.of(cid.codec() == Links.CBOR ? Multicodec.DAG_CBOR.code() : cid.codec())
                .orElseThrow(() -> new IOException("%s has the unknown codec %#x".formatted(cid, cid.codec())));
        try {
            return switch (codec) {
                case RAW -> new Bytes(block.data());
                case DAG_PB -> DagPb.decode(block.data()).value();
                case DAG_CBOR -> DagCbor.decodeLoose(block.data());
                case DAG_JSON, JSON -> DagJson.decode(block.data());
                default -> throw new IOException("The codec %s is not supported".formatted(codec.label()));
            };
        } catch (IllegalArgumentException e) {
            throw new IOException("%s is not valid %s: %s".formatted(cid, codec.label(), e.getMessage()), e);
        }
    }
}
