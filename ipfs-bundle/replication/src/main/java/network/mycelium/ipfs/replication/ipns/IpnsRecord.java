package network.mycelium.ipfs.replication.ipns;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// A signed IPNS record of version 2. Immutable. Of two records of a name, the greater one is newer.
public final class IpnsRecord implements Comparable<IpnsRecord> {
    /// The size limit of a record, in bytes.
    public static final int MAX_BYTES = 10 << 10;

    /// A custom field, by which any node with the key renews the record.
    private static final String LIFETIME = "_Lifetime";

    /// The lifetime of a record without that field, as in Kubo.
    private static final Duration KUBO_LIFETIME = Duration.ofDays(2);

    private static final int VALUE = 1;
    private static final int SIGNATURE_V1 = 2;
    private static final int VALIDITY_TYPE = 3;
    private static final int VALIDITY = 4;
    private static final int SEQUENCE = 5;
    private static final int TTL = 6;
    private static final int PUBLIC_KEY = 7;
    private static final int SIGNATURE_V2 = 8;
    private static final int DATA = 9;

    private static final Comparator<IpnsRecord> ORDER = Comparator.comparing(
                    IpnsRecord::sequence, Long::compareUnsigned)
            .thenComparing(IpnsRecord::expires)
            .thenComparing(record -> record.bytes, Arrays::compareUnsigned);

    /// What a record says.
    ///
    /// @param value `/ipfs/CID/...` or `/ipns/NAME/...`
    /// @param sequence unsigned
    /// @param lifetime how long the record is valid after it was signed
    /// @param ttl how long a client may cache it
    /// @param hasV1 whether the record also has the fields and the signature of version 1
    public record Terms(String value, long sequence, Duration lifetime, Duration ttl, boolean hasV1) {}

    private final byte[] bytes;
    private final Terms terms;
    private final Instant expires;

    private IpnsRecord(byte[] bytes, Terms terms, Instant expires) {
        this.bytes = bytes;
        this.terms = terms;
        this.expires = expires;
    }

    /// Signs a record that is valid from now for its lifetime.
    public static IpnsRecord sign(IpnsKey key, Terms terms, Instant now) {
        byte[] value = terms.value().getBytes(UTF_8);
        byte[] validity = now.plus(terms.lifetime()).toString().getBytes(UTF_8);
        byte[] data = DagCbor.encode(new Ipld.Fields(Map.of(
                "Value",
                new Ipld.Bytes(value),
                "Validity",
                new Ipld.Bytes(validity),
                "ValidityType",
                new Ipld.Int(0),
                "Sequence",
                new Ipld.Int(new BigInteger(Long.toUnsignedString(terms.sequence()))),
                "TTL",
                new Ipld.Int(terms.ttl().toNanos()),
                LIFETIME,
                new Ipld.Int(terms.lifetime().toNanos()))));
        var out = new ProtoWriter();
        if (terms.hasV1()) {
            out.bytes(VALUE, value)
                    .bytes(SIGNATURE_V1, key.sign(join(value, validity, "EOL".getBytes(UTF_8))))
                    .varint(VALIDITY_TYPE, 0)
                    .bytes(VALIDITY, validity)
                    .varint(SEQUENCE, terms.sequence())
                    .varint(TTL, terms.ttl().toNanos());
        }
        if (key.name().inlineKey().isEmpty()) {
            out.bytes(PUBLIC_KEY, key.publicKey().message());
        }
        return parse(out.bytes(SIGNATURE_V2, key.sign(signed(data)))
                .bytes(DATA, data)
                .toBytes());
    }

    private static byte[] signed(byte[] data) {
        return join("ipns-signature:".getBytes(UTF_8), data);
    }

    private static byte[] join(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    /// Reads a record without checking its signature.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public static IpnsRecord parse(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw invalid("it has more than %,d bytes".formatted(MAX_BYTES));
        }
        Map<Integer, Ipld> fields = fields(bytes);
        Ipld data = DagCbor.decode(bytes(Optional.ofNullable(fields.get(DATA)), "data"));
        if (number(data.at("ValidityType"), "ValidityType") != 0) {
            throw invalid("its validity type is unknown");
        }
        Instant expires;
        try {
            expires = OffsetDateTime.parse(new String(bytes(data.at("Validity"), "Validity"), UTF_8))
                    .toInstant();
        } catch (DateTimeParseException e) {
            throw invalid("its validity is not an RFC 3339 time: " + e.getMessage());
        }
        var terms = new Terms(
                path(bytes(data.at("Value"), "Value")),
                number(data.at("Sequence"), "Sequence"),
                data.at(LIFETIME).orElse(null) instanceof Ipld.Int(BigInteger nanos) && nanos.longValue() > 0
                        ? Duration.ofNanos(nanos.longValue())
                        : KUBO_LIFETIME,
                Duration.ofNanos(data.at("TTL").isEmpty() ? 0 : Math.max(0, number(data.at("TTL"), "TTL"))),
                fields.containsKey(VALUE) || fields.containsKey(SIGNATURE_V1));
        return new IpnsRecord(bytes.clone(), terms, expires);
    }

    /// Early publishers wrote a binary CID, or nothing for empty content.
    private static String path(byte[] value) {
        if (value.length == 0) {
            return "/ipfs/bafkqaaa";
        }
        return value[0] == '/' ? new String(value, UTF_8) : "/ipfs/" + Cid.parse(value);
    }

    private static Map<Integer, Ipld> fields(byte[] bytes) {
        Map<Integer, Ipld> fields = new HashMap<>();
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case VALIDITY_TYPE, SEQUENCE, TTL ->
                    fields.put(field, new Ipld.Int(new BigInteger(Long.toUnsignedString(in.varint()))));
                case VALUE, SIGNATURE_V1, VALIDITY, PUBLIC_KEY, SIGNATURE_V2, DATA ->
                    fields.put(field, new Ipld.Bytes(in.bytes()));
                default -> {}
            }
        }
        return fields;
    }

    private static byte[] bytes(Optional<Ipld> field, String name) {
        if (field.orElse(null) instanceof Ipld.Bytes(byte[] value)) {
            return value;
        }
        throw invalid("it lacks the field " + name);
    }

    private static long number(Optional<Ipld> field, String name) {
        if (field.orElse(null) instanceof Ipld.Int(BigInteger value)) {
            return value.longValue();
        }
        throw invalid("it lacks the field " + name);
    }

    private static IllegalArgumentException invalid(String why) {
        return new IllegalArgumentException("Invalid IPNS record: " + why);
    }

    /// Checks that the key of the name signed this record. It may have expired.
    ///
    /// @return this record
    /// @throws IllegalArgumentException if it did not
    public IpnsRecord verify(IpnsName name) {
        Map<Integer, Ipld> fields = fields(bytes);
        IpnsPublicKey key = fields.get(PUBLIC_KEY) instanceof Ipld.Bytes(byte[] included)
                ? IpnsPublicKey.parse(included)
                : name.inlineKey().orElseThrow(() -> invalid("it lacks the public key of " + name));
        byte[] data = bytes(Optional.ofNullable(fields.get(DATA)), "data");
        byte[] signature = bytes(Optional.ofNullable(fields.get(SIGNATURE_V2)), "signatureV2");
        if (!key.name().equals(name) || !key.verify(signed(data), signature)) {
            throw invalid("it is not signed by the key of " + name);
        }
        if (terms.hasV1()) {
            Ipld signed = DagCbor.decode(data);
            Map.of(
                            VALUE,
                            "Value",
                            VALIDITY,
                            "Validity",
                            VALIDITY_TYPE,
                            "ValidityType",
                            SEQUENCE,
                            "Sequence",
                            TTL,
                            "TTL")
                    .forEach((number, field) -> {
                        Ipld absent = number == VALUE ? new Ipld.Bytes(new byte[0]) : new Ipld.Int(0);
                        if (!fields.getOrDefault(number, absent)
                                .equals(signed.at(field).orElse(absent))) {
                            throw invalid("its unsigned copy of %s differs from the signed one".formatted(field));
                        }
                    });
        }
        return this;
    }

    /// The record as protobuf.
    public byte[] toBytes() {
        return bytes.clone();
    }

    public int size() {
        return bytes.length;
    }

    public Terms terms() {
        return terms;
    }

    /// Unsigned.
    public long sequence() {
        return terms.sequence();
    }

    public Instant expires() {
        return expires;
    }

    @Override
    public int compareTo(IpnsRecord other) {
        return ORDER.compare(this, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof IpnsRecord that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
