package network.mycelium.containers.provider.directory.compat;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import network.mycelium.containers.provider.directory.entry.ReplicaEntry;
import network.mycelium.spores.service.Service;

/// The announcement of a replica in about 11 bytes, a tenth of a registration of its own.
///
/// @param key the CRC-32C of its service's key. Readers also compare the UID, so a collision is harmless
/// @param uid of its deployment; empty for none
/// @param form of its name: ends with its number, with the number before that, or with its number and revision
public record PackedReplica(int key, String uid, long revision, int number, int form, boolean ready) {
    /// The directory's name for packed announcements. The key of a deployment has only two labels.
    public static final String SERVICE = "packed.replicas.containers";

    private static final int FORMS = 3;
    private static final int READY = 4;
    private static final int HAS_UID = 8;
    private static final int FLAG_BITS = 4;
    private static final int MAX_BYTES = 24;
    private static final int MAX_LABEL = 63;

    /// Empty unless the service is the announcement of a replica that unpacks to the same.
    public static Optional<PackedReplica> of(Service service) {
        Map<String, String> attributes = service.attributes();
        String uid = attributes.getOrDefault(ReplicaEntry.UID, "");
        if (!uid.matches("([0-9a-f]{8})?")) {
            return Optional.empty();
        }
        long revision = ReplicaEntry.number(attributes, ReplicaEntry.REVISION, 18);
        int number = (int) ReplicaEntry.number(attributes, ReplicaEntry.NUMBER, 9);
        return IntStream.range(0, FORMS)
                .mapToObj(form -> new PackedReplica(hash(service.name()), uid, revision, number, form, true))
                .filter(packed -> packed.unpack(service.name()).equals(service))
                .findFirst();
    }

    static int hash(String key) {
        var crc = new CRC32C();
        crc.update(key.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }

    PackedReplica ready(boolean now) {
        return new PackedReplica(key, uid, revision, number, form, now);
    }

    /// @param service the key that it has the hash of
    Service unpack(String service) {
        String end = switch (form) {
            case 0 -> "-" + number;
            case 1 -> "-" + (number - 1);
            default -> "-" + number + "-r" + revision;
        };
        String name = service.split("\\.", 2)[0];
        Map<String, String> attributes = new HashMap<>();
        attributes.put(ReplicaEntry.NAME, name.substring(0, Math.min(name.length(), MAX_LABEL - end.length())) + end);
        attributes.put(ReplicaEntry.NUMBER, Integer.toString(number));
        attributes.put(ReplicaEntry.REVISION, Long.toString(revision));
        if (!uid.isEmpty()) {
            attributes.put(ReplicaEntry.UID, uid);
        }
        return new Service(service, ReplicaEntry.PROTOCOL, attributes);
    }

    /// One registration for several replicas: Base64, continued over the attributes `a`, `b` and so on.
    static Service encode(Collection<PackedReplica> replicas) {
        ByteBuffer out = ByteBuffer.allocate(MAX_BYTES * replicas.size());
        for (PackedReplica each : replicas) {
            int flags = each.form | (each.ready ? READY : 0) | (each.uid.isEmpty() ? 0 : HAS_UID);
            putVarint(out.putInt(each.key), ((long) each.number << FLAG_BITS) | flags);
            putVarint(out, each.revision);
            out.put(HexFormat.of().parseHex(each.uid));
        }
        String text = Base64.getEncoder().withoutPadding().encodeToString(Arrays.copyOf(out.array(), out.position()));
        Map<String, String> attributes = new HashMap<>();
        int part = Service.MAX_ATTRIBUTE - 1;
        for (int at = 0; at < text.length(); at += part) {
            attributes.put(
                    Character.toString('a' + attributes.size()),
                    text.substring(at, Math.min(text.length(), at + part)));
        }
        return new Service(SERVICE, ReplicaEntry.PROTOCOL, attributes);
    }

    /// @throws IllegalArgumentException if it is malformed
    static List<PackedReplica> decode(Service service) {
        ByteBuffer in = ByteBuffer.wrap(
                Base64.getDecoder().decode(String.join("", service.attributes().values())));
        List<PackedReplica> replicas = new ArrayList<>();
        try {
            while (in.hasRemaining()) {
                int key = in.getInt();
                long head = varint(in);
                long revision = varint(in);
                String uid = (head & HAS_UID) == 0 ? "" : HexFormat.of().toHexDigits(in.getInt());
                replicas.add(new PackedReplica(
                        key, uid, revision, (int) (head >>> FLAG_BITS), (int) (head & 3), (head & READY) != 0));
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("The last replica is incomplete", e);
        }
        return replicas;
    }

    private static void putVarint(ByteBuffer out, long value) {
        long rest = value;
        for (; rest >= 0x80; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("A number is too long");
    }
}
