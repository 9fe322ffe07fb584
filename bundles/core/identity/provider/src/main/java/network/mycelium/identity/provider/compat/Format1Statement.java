package network.mycelium.identity.provider.compat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.member.Access;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// A statement of format 1 whose signatures were verified. [Format1Book] decides whether the signers count.
///
/// @param issued in milliseconds, as is `expires`
/// @param payload what was signed
/// @param envelopes the signatures, by signer
record Format1Statement(
        String network,
        Register register,
        long sequence,
        long issued,
        long expires,
        byte[] body,
        byte[] payload,
        Map<PeerId, byte[]> envelopes) {
    static final int MAX_SIZE = 128 << 10;
    static final String MEMBER = "member";
    static final String ROTATION = "rotation";

    private static final int MAX_SIGNERS = 64;

    /// The body of a statement of kind `member`, whose key is the member's peer id.
    record Certificate(String name, Access access, List<String> roles, Map<String, String> labels, boolean revoked) {}

    /// @throws IllegalArgumentException if it is damaged or forged
    static Format1Statement parse(Envelopes verifier, byte[] message) {
        Fields.require(message.length <= MAX_SIZE, "a statement has 128 KiB at most");
        var in = new ProtoReader(message);
        byte[] payload = {};
        List<byte[]> sealed = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> payload = in.bytes();
                case 2 -> sealed.add(in.bytes());
                default -> {}
            }
        }
        Fields.require(!sealed.isEmpty() && sealed.size() <= MAX_SIGNERS, "a statement has 1 to 64 signatures");
        byte[] hash = Hash.sha256(payload).bytes();
        Map<PeerId, byte[]> envelopes = new LinkedHashMap<>();
        for (byte[] envelope : sealed) {
            Envelopes.Opened opened = verifier.open("mycelium-statement", envelope);
            Fields.require(Arrays.equals(opened.payload(), hash), "a signature is of another statement");
            envelopes.put(opened.signer(), envelope);
        }
        Format1Statement statement = of(payload, envelopes);
        statement.checkBody();
        return statement;
    }

    private static Format1Statement of(byte[] payload, Map<PeerId, byte[]> envelopes) {
        var in = new ProtoReader(payload);
        String[] texts = {"", "", "", ""};
        long[] numbers = new long[7];
        byte[] body = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1, 2, 3 -> texts[field] = in.text();
                case 4, 5, 6 -> numbers[field] = in.varint();
                case 7 -> body = in.bytes();
                default -> {}
            }
        }
        Fields.require(
                !texts[2].isEmpty() && !texts[3].isEmpty() && numbers[4] >= 0, "kind, key or sequence is missing");
        return new Format1Statement(
                texts[1],
                new Register(texts[2], texts[3]),
                numbers[4],
                numbers[5],
                numbers[6],
                body,
                payload,
                envelopes);
    }

    private void checkBody() {
        if (is(MEMBER)) {
            subject();
            certificate();
        } else if (is(ROTATION)) {
            Fields.require(sequence >= 1 && !nextKey().equals(subject()), "a rotation names another key");
        }
    }

    byte[] toBytes() {
        var out = new ProtoWriter().bytes(1, payload);
        envelopes.values().forEach(envelope -> out.bytes(2, envelope));
        return out.toBytes();
    }

    boolean is(String kind) {
        return register.kind().equals(kind);
    }

    Set<PeerId> signers() {
        return envelopes.keySet();
    }

    Hash hash() {
        return Hash.sha256(payload);
    }

    /// With the signatures of another copy of it.
    Format1Statement merged(Format1Statement other) {
        Map<PeerId, byte[]> all = new LinkedHashMap<>(envelopes);
        all.putAll(other.envelopes);
        return new Format1Statement(network, register, sequence, issued, expires, body, payload, all);
    }

    boolean replaces(Format1Statement other) {
        return sequence != other.sequence ? sequence > other.sequence : hash().compareTo(other.hash()) > 0;
    }

    /// The member of a certificate, or the old key of a rotation.
    PeerId subject() {
        return PeerId.parse(register.key());
    }

    /// Whether operators replace a lost key. A member signs its own rotation under sequence 1.
    boolean isRecovery() {
        return is(ROTATION) && sequence > 1;
    }

    PeerId nextKey() {
        var in = new ProtoReader(body);
        Fields.require(in.next() == 1, "a rotation names a key");
        return PeerId.parse(in.bytes());
    }

    Certificate certificate() {
        var in = new ProtoReader(body);
        String name = "";
        long access = 0;
        List<String> roles = new ArrayList<>();
        Map<String, String> labels = new TreeMap<>();
        boolean revoked = false;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> name = in.text();
                case 2 -> access = in.varint();
                case 3 -> roles.add(in.text());
                case 4 -> {
                    String[] parts = in.text().split("=", 2);
                    labels.put(parts[0], parts.length == 2 ? parts[1] : "");
                }
                case 5 -> revoked = in.varint() != 0;
                default -> {}
            }
        }
        Fields.require(!name.isBlank() && access >= 0 && access < Access.values().length, "name or access is invalid");
        return new Certificate(name, Access.values()[(int) access], roles, labels, revoked);
    }
}
