package network.mycelium.ipfs.core.ipld;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.ipfs.core.ipld.Ipld.Bytes;
import network.mycelium.ipfs.core.ipld.Ipld.Fields;
import network.mycelium.ipfs.core.ipld.Ipld.Int;
import network.mycelium.ipfs.core.ipld.Ipld.Items;
import network.mycelium.ipfs.core.ipld.Ipld.Text;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Named links and some bytes (ipld: dag-pb). Links are written before the bytes, whatever their numbers say.
///
/// @param data not copied
public record DagPb(List<Link> links, Optional<byte[]> data) {
    /// @param name as [NameBytes] holds it; missing is not empty
    /// @param size of all blocks below it, as its author declares
    public record Link(Cid cid, Optional<String> name, OptionalLong size) {
        public static Link of(Cid cid, String name, long size) {
            return new Link(cid, Optional.of(name), OptionalLong.of(size));
        }
    }

    public DagPb {
        links = List.copyOf(links);
    }

    public byte[] encode() {
        var out = new ProtoWriter();
        for (Link link : links) {
            var one = new ProtoWriter().bytes(1, link.cid().bytes());
            link.name().ifPresent(name -> one.bytes(2, NameBytes.encode(name)));
            link.size().ifPresent(size -> one.varint(3, size));
            out.message(2, one);
        }
        data.ifPresent(bytes -> out.bytes(1, bytes));
        return out.toBytes();
    }

    /// Reads also what has the bytes first.
    ///
    /// @throws IllegalArgumentException if it is none
    public static DagPb decode(byte[] bytes) {
        List<Link> links = new ArrayList<>();
        byte[] data = null;
        int before = 0;
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; before = field) {
            if (field == 1 && data == null) {
                data = in.bytes();
            } else if (field == 2 && (before != 1 || links.isEmpty())) {
                links.add(link(in.message()));
            } else {
                throw new IllegalArgumentException(
                        "a dag-pb node must have contiguous links, at most one data field, and no other fields");
            }
        }
        return new DagPb(links, Optional.ofNullable(data));
    }

    private static Link link(ProtoReader in) {
        Cid cid = null;
        Optional<String> name = Optional.empty();
        OptionalLong size = OptionalLong.empty();
        int before = 0;
        for (int field; (field = in.next()) != 0; before = field) {
            if (field <= before) {
                throw new IllegalArgumentException("the fields of a dag-pb link are duplicated or out of order");
            }
            switch (field) {
                case 1 -> cid = Cid.parse(in.bytes());
                case 2 -> name = Optional.of(NameBytes.decode(in.bytes()));
                case 3 -> size = OptionalLong.of(in.varint());
                default -> throw new IllegalArgumentException("a dag-pb link has the unknown field " + field);
            }
        }
        if (cid == null) {
            throw new IllegalArgumentException("a dag-pb link has no CID");
        }
        return new Link(cid, name, size);
    }

    /// As other formats show it.
    public Ipld value() {
        List<Ipld> all = new ArrayList<>();
        for (Link link : links) {
            Map<String, Ipld> one = new LinkedHashMap<>();
            one.put("Hash", new Ipld.Link(link.cid()));
            link.name().ifPresent(name -> one.put("Name", new Text(name)));
            link.size().ifPresent(size -> one.put("Tsize", new Int(size)));
            all.add(new Fields(one));
        }
        Map<String, Ipld> fields = new LinkedHashMap<>();
        data.ifPresent(bytes -> fields.put("Data", new Bytes(bytes)));
        fields.put("Links", new Items(all));
        return new Fields(fields);
    }
}
