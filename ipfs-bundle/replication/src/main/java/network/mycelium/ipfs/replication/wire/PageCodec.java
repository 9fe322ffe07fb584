package network.mycelium.ipfs.replication.wire;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.replication.list.Held;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.ipfs.replication.list.Space;
import network.mycelium.ipfs.replication.list.Unpin;
import network.mycelium.ipfs.replication.list.Wanted;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.ipfs.replication.placement.Demand;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// `Page` of `replicas.proto`.
public final class PageCodec {
    /// What the signature of a page is for.
    public static final String DOMAIN = "mycelium-ipfs-replicas";

    /// The longest page.
    public static final int MAX = 96 << 10;

    private static final int MAX_CID = 80;
    /// By their numbers on the wire.
    private static final List<StorageClass> CLASSES =
            List.of(StorageClass.STANDARD, StorageClass.CRITICAL, StorageClass.SENSITIVE, StorageClass.PUBLIC);

    private PageCodec() {}

    public static byte[] encode(Page page) {
        var out = new ProtoWriter().varint(1, page.number()).varint(2, page.sequence());
        page.wanted().forEach((root, wanted) -> out.message(3, wanted(root, wanted)));
        page.held()
                .forEach((root, held) -> out.message(
                        4,
                        new ProtoWriter()
                                .bytes(1, root.bytes())
                                .varint(2, held.demand())
                                .varint(3, held.pinned() ? 1 : 0)));
        page.space()
                .ifPresent(space -> out.message(
                        5,
                        new ProtoWriter()
                                .varint(1, space.free())
                                .varint(2, space.full())
                                .varint(3, space.load())
                                .varint(4, space.closing() ? 1 : 0)));
        for (Unpin unpin : page.unpins()) {
            var entry = new ProtoWriter();
            unpin.root().ifPresent(root -> entry.bytes(1, root.bytes()));
            out.message(6, entry.message(2, origin(unpin.origin())));
        }
        return out.toBytes();
    }

    private static ProtoWriter wanted(Cid root, Wanted wanted) {
        var out = new ProtoWriter()
                .bytes(1, root.bytes())
                .varint(2, CLASSES.indexOf(wanted.storage()))
                .varint(3, wanted.bytes());
        if (wanted.since() > 0) {
            out.varint(4, wanted.since());
        }
        wanted.inherited().forEach(origin -> out.message(5, origin(origin)));
        return out;
    }

    private static ProtoWriter origin(Origin origin) {
        return new ProtoWriter().bytes(1, origin.owner().bytes()).varint(2, origin.since());
    }

    /// @throws IllegalArgumentException if it is none, or beyond a limit
    public static Page decode(byte[] bytes) {
        if (bytes.length > MAX) {
            throw new IllegalArgumentException("A page has %d bytes, at most %d".formatted(bytes.length, MAX));
        }
        int number = 0;
        long sequence = 0;
        Map<Cid, Wanted> wanted = new LinkedHashMap<>();
        Map<Cid, Held> held = new LinkedHashMap<>();
        Optional<Space> space = Optional.empty();
        List<Unpin> unpins = new ArrayList<>();
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> number = (int) bounded(in, Page.SPACE);
                case 2 -> sequence = bounded(in, Page.MAX_SEQUENCE);
                case 3 -> wanted(in.message(), wanted);
                case 4 -> held(in.message(), held);
                case 5 -> space = Optional.of(space(in.message()));
                case 6 -> unpins.add(unpin(in.message()));
                default -> {}
            }
        }
        return new Page(number, sequence, wanted, held, space, unpins);
    }

    private static long bounded(ProtoReader in, long most) {
        return bounded(in.varint(), most);
    }

    static long bounded(long value, long most) {
        if (value < 0 || value > most) {
            throw new IllegalArgumentException(
                    "A number is %s, at most %d".formatted(Long.toUnsignedString(value), most));
        }
        return value;
    }

    static Cid cid(byte[] bytes) {
        if (bytes.length > MAX_CID) {
            throw new IllegalArgumentException("A CID has %d bytes, at most %d".formatted(bytes.length, MAX_CID));
        }
        return Cid.parse(bytes);
    }

    private static void wanted(ProtoReader in, Map<Cid, Wanted> into) {
        Cid root = null;
        StorageClass storage = StorageClass.STANDARD;
        long bytes = 0;
        long since = 0;
        List<Origin> inherited = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> root = cid(in.bytes());
                case 2 -> storage = CLASSES.get((int) bounded(in, CLASSES.size() - 1));
                case 3 -> bytes = bounded(in, Long.MAX_VALUE);
                case 4 -> since = bounded(in, Long.MAX_VALUE);
                case 5 -> inherited.add(origin(in.message()));
                default -> {}
            }
        }
        once(root, into.put(root, new Wanted(storage, bytes, since, inherited)));
    }

    private static Origin origin(ProtoReader in) {
        PeerId owner = null;
        long since = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> owner = PeerId.parse(in.bytes());
                case 2 -> since = bounded(in, Long.MAX_VALUE);
                default -> {}
            }
        }
        if (owner == null) {
            throw new IllegalArgumentException("The origin of a pin names no member");
        }
        return new Origin(owner, since);
    }

    private static Unpin unpin(ProtoReader in) {
        Optional<Cid> root = Optional.empty();
        Origin origin = null;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> root = in.length() == 0 ? Optional.empty() : Optional.of(cid(in.bytes()));
                case 2 -> origin = origin(in.message());
                default -> {}
            }
        }
        if (origin == null) {
            throw new IllegalArgumentException("A tombstone names no pin");
        }
        return new Unpin(root, origin);
    }

    private static void held(ProtoReader in, Map<Cid, Held> into) {
        Cid root = null;
        int demand = 0;
        boolean pinned = false;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> root = cid(in.bytes());
                case 2 -> demand = (int) bounded(in, Demand.MAX_LEVEL);
                case 3 -> pinned = in.varint() != 0;
                default -> {}
            }
        }
        once(root, into.put(root, new Held(demand, pinned)));
    }

    private static void once(Cid root, Object before) {
        if (root == null || before != null) {
            throw new IllegalArgumentException(
                    root == null ? "An entry of a page names no root" : "A page has %s twice".formatted(root));
        }
    }

    private static Space space(ProtoReader in) {
        long free = 0;
        int full = 0;
        int load = 0;
        boolean closing = false;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> free = bounded(in, Long.MAX_VALUE);
                case 2 -> full = (int) bounded(in, 100);
                case 3 -> load = (int) bounded(in, 100);
                case 4 -> closing = in.varint() != 0;
                default -> {}
            }
        }
        return new Space(free, full, load, closing);
    }
}
