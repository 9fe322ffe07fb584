package network.mycelium.mycorrhiza.core.packet;

import static network.mycelium.support.protobuf.ProtoValues.bounded;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.PacketPriority;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The signed bytes of a packet: the message `PacketBody` of `mesh.proto`.
///
/// @param acknowledges a packet ID, or empty
record PacketBody(long created, Information information, String acknowledges) {
    /// The priorities by their numbers on the wire.
    private static final List<PacketPriority> PRIORITIES =
            List.of(PacketPriority.NORMAL, PacketPriority.URGENT, PacketPriority.HIGH, PacketPriority.BULK);

    private static final List<Destination.Quantity> QUANTITIES = List.of(
            Destination.Quantity.CPUS,
            Destination.Quantity.GPUS,
            Destination.Quantity.MEMORY,
            Destination.Quantity.STORAGE);
    /// The year 10889. Sums of times cannot overflow below it.
    private static final long MAX_TIME = 1L << 48;

    /// Writes the fields in the order of their numbers, and omits default values.
    ///
    /// @param nonce makes the IDs of equal packets differ
    byte[] encode(long nonce) {
        var out = new ProtoWriter();
        number(out, 1, nonce);
        number(out, 2, created);
        number(out, 3, information.lifetime().toMillis());
        out.text(4, information.type());
        number(out, 5, PRIORITIES.indexOf(information.priority()));
        number(out, 6, information.hopLimit());
        number(out, 7, information.acknowledged() ? 1 : 0);
        switch (information.destination()) {
            case Destination.All _ -> out.message(8, new ProtoWriter());
            case Destination.Members named -> {
                var members = new ProtoWriter();
                named.members().forEach(member -> members.bytes(1, member.bytes()));
                out.message(9, members);
            }
            case Destination.Interest interest -> out.text(10, interest.name());
            case Destination.Gradient gradient -> out.message(11, encode(gradient));
        }
        information.rules().forEach((name, value) -> {
            var rule = new ProtoWriter().text(1, name);
            out.message(12, value.isEmpty() ? rule : rule.text(2, value));
        });
        out.text(13, information.payload());
        if (!acknowledges.isEmpty()) {
            out.bytes(14, HexFormat.of().parseHex(acknowledges));
        }
        return out.toBytes();
    }

    private static ProtoWriter encode(Destination.Gradient gradient) {
        var out = new ProtoWriter();
        number(out, 1, QUANTITIES.indexOf(gradient.resource()));
        number(out, 2, Math.round(gradient.minimum() * 1000));
        if (!gradient.specialization().isEmpty()) {
            out.text(3, gradient.specialization());
        }
        gradient.maxPrice().ifPresent(price -> out.varint(4, price.thousandths()));
        return out;
    }

    private static void number(ProtoWriter out, int field, long value) {
        if (value != 0) {
            out.varint(field, value);
        }
    }

    /// @throws IllegalArgumentException if the bytes are invalid
    static PacketBody decode(byte[] bytes) {
        long created = 0;
        long lifetime = 0;
        long priority = 0;
        long hopLimit = 0;
        boolean acknowledged = false;
        String type = "";
        String payload = "";
        String acknowledges = "";
        List<Destination> destinations = new ArrayList<>(1);
        Map<String, String> rules = new TreeMap<>();
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 2 -> created = bounded("creation time", in.varint(), MAX_TIME);
                case 3 -> lifetime = bounded("lifetime", in.varint(), MAX_TIME);
                case 4 -> type = in.utf8();
                case 5 -> priority = in.varint();
                case 6 -> hopLimit = bounded("hop limit", in.varint(), Information.MAX_HOP_LIMIT);
                case 7 -> acknowledged = in.varint() != 0;
                case 8 -> destinations.add(Destination.ALL);
                case 9 -> destinations.add(members(in.message()));
                case 10 -> destinations.add(new Destination.Interest(in.utf8()));
                case 11 -> destinations.add(gradient(in.message()));
                case 12 -> rule(in.message(), rules);
                case 13 -> payload = in.utf8();
                case 14 -> acknowledges = HexFormat.of().formatHex(in.bytes());
                default -> {}
            }
        }
        if (destinations.size() != 1) {
            throw new IllegalArgumentException("A packet has one destination, not " + destinations.size());
        }
        var information = new Information(
                type,
                payload,
                destinations.getFirst(),
                PRIORITIES.get(priority >= 0 && priority < PRIORITIES.size() ? (int) priority : 0),
                (int) hopLimit,
                Duration.ofMillis(lifetime),
                acknowledged,
                rules);
        return new PacketBody(created, information, acknowledges);
    }

    private static Destination members(ProtoReader in) {
        List<PeerId> members = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                members.add(PeerId.parse(in.bytes()));
                bounded("number of receivers", members.size(), Destination.Members.MAX);
            }
        }
        return new Destination.Members(members);
    }

    private static Destination gradient(ProtoReader in) {
        long resource = 0;
        long minimum = 0;
        String specialization = "";
        Optional<Price> maxPrice = Optional.empty();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> resource = bounded("resource", in.varint(), QUANTITIES.size() - 1L);
                case 2 -> minimum = in.varint();
                case 3 -> specialization = in.utf8();
                case 4 -> maxPrice = Optional.of(new Price(in.varint()));
                default -> {}
            }
        }
        return new Destination.Gradient(QUANTITIES.get((int) resource), minimum / 1000.0, specialization, maxPrice);
    }

    private static void rule(ProtoReader in, Map<String, String> rules) {
        String name = "";
        String value = "";
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> name = in.utf8();
                case 2 -> value = in.utf8();
                default -> {}
            }
        }
        rules.put(name, value);
    }
}
