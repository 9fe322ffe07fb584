package network.mycelium.spores.core.latent;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.latent.Attendance.Outage;
import network.mycelium.spores.core.latent.LatentRecord.Offer;
import network.mycelium.spores.core.latent.LatentRecord.Opinion;
import network.mycelium.spores.core.latent.LatentRecord.Usage;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Service;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The bytes of a record, as they are signed: `LatentRecord` of `latent.proto`.
final class RecordCodec {
    /// Of a record with all that it may have.
    static final int MAX_SIZE = 8 << 10;

    private RecordCodec() {}

    static byte[] encode(LatentRecord record) {
        var out = new ProtoWriter().varint(1, record.number()).varint(2, record.said());
        record.locations().forEach(location -> out.bytes(3, location.bytes()));
        out.varint(4, record.health())
                .varint(5, record.usage().processors())
                .varint(6, record.usage().memory())
                .varint(7, record.usage().disk())
                .varint(8, record.lastRead())
                .varint(9, record.lastWrite())
                .varint(10, record.presence().seconds())
                .varint(11, record.presence().upSeconds());
        record.presence()
                .outages()
                .forEach(one -> out.message(
                        12,
                        new ProtoWriter()
                                .varint(1, one.begin())
                                .varint(2, one.length())
                                .varint(3, one.times())));
        out.varint(13, record.processedMiB());
        record.opinions()
                .forEach(one -> out.message(
                        14, new ProtoWriter().bytes(1, one.peer().bytes()).varint(2, one.trust())));
        record.rhizomorphs().forEach(peer -> out.bytes(15, peer.bytes()));
        record.offers().forEach(offer -> out.bytes(16, encode(offer)));
        return out.toBytes();
    }

    static byte[] encode(Offer offer) {
        Service service = offer.service();
        var out = new ProtoWriter()
                .text(1, service.name())
                .text(2, service.endpoint())
                .varint(3, offer.health().ordinal());
        service.attributes()
                .forEach((key, value) ->
                        out.message(4, new ProtoWriter().text(1, key).text(2, value)));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if the bytes are no record
    static LatentRecord decode(byte[] bytes) {
        if (bytes.length > MAX_SIZE) {
            throw new IllegalArgumentException("a record of %d bytes, at most %d".formatted(bytes.length, MAX_SIZE));
        }
        long[] numbers = new long[14];
        List<Multiaddr> locations = new ArrayList<>();
        List<Outage> outages = new ArrayList<>();
        List<Opinion> opinions = new ArrayList<>();
        List<PeerId> rhizomorphs = new ArrayList<>();
        List<Offer> offers = new ArrayList<>();
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 3 -> locations.add(Multiaddr.parse(in.bytes()));
                case 12 -> outages.add(outage(in.message()));
                case 14 -> opinions.add(opinion(in.message()));
                case 15 -> rhizomorphs.add(PeerId.parse(in.bytes()));
                case 16 -> offers.add(offer(in.message()));
                default -> {
                    if (field < numbers.length) {
                        numbers[field] = in.varint();
                    }
                }
            }
        }
        return new LatentRecord(
                numbers[1],
                numbers[2],
                locations,
                (int) numbers[4],
                new Usage((int) numbers[5], (int) numbers[6], (int) numbers[7]),
                numbers[8],
                numbers[9],
                new Attendance(numbers[10], numbers[11], outages),
                numbers[13],
                opinions,
                rhizomorphs,
                offers);
    }

    private static Outage outage(ProtoReader in) {
        long[] numbers = new long[4];
        for (int field; (field = in.next()) != 0; ) {
            if (field < numbers.length) {
                numbers[field] = in.varint();
            }
        }
        return new Outage(numbers[1], numbers[2], (int) numbers[3]);
    }

    private static Opinion opinion(ProtoReader in) {
        PeerId peer = null;
        int trust = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> peer = PeerId.parse(in.bytes());
                case 2 -> trust = (int) in.varint();
                default -> {}
            }
        }
        if (peer == null) {
            throw new IllegalArgumentException("a trust rating has no subject");
        }
        return new Opinion(peer, trust);
    }

    private static Offer offer(ProtoReader in) {
        String name = "";
        String endpoint = "";
        int health = 0;
        SortedMap<String, String> attributes = new TreeMap<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> name = in.utf8();
                case 2 -> endpoint = in.utf8();
                case 3 -> health = (int) in.varint();
                case 4 -> attribute(in.message(), attributes);
                default -> {}
            }
        }
        if (health < 0 || health >= Health.values().length) {
            throw new IllegalArgumentException("a service of health " + health);
        }
        return new Offer(new Service(name, endpoint, attributes), Health.values()[health]);
    }

    private static void attribute(ProtoReader in, SortedMap<String, String> attributes) {
        String key = "";
        String value = "";
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> key = in.utf8();
                case 2 -> value = in.utf8();
                default -> {}
            }
        }
        if (!attributes.isEmpty() && attributes.lastKey().compareTo(key) >= 0) {
            throw new IllegalArgumentException("a service has attributes out of order: " + key);
        }
        attributes.put(key, value);
    }
}
