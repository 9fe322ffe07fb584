package network.mycelium.identity.core.member;

import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.MalformedDocument;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The body of a statement of kind `exclusion`, whose key is the member's id. While it holds, every node cuts the
/// member off, whatever its certificate says. Operators are members by the charter, so it does nothing to them.
///
/// @param reason for people
/// @param evidence what a machine can check; empty where people alone judged
/// @param lifted whether it ends an exclusion before
public record Exclusion(String reason, byte[] evidence, boolean lifted) {
    public static final String KIND = "exclusion";
    /// Of the reason, in characters.
    public static final int MAX_REASON = 1_000;

    public Exclusion {
        Fields.require(reason.length() <= MAX_REASON, "a reason has at most 1000 characters");
    }

    /// @throws MalformedDocument if it is none
    public static Exclusion parse(byte[] body) {
        return Fields.canonical(KIND, body, Fields.MAX_BODY, Exclusion::read, Exclusion::write);
    }

    /// Whether a statement with this body cuts the member off. One that nobody can read does not.
    public static boolean excludes(byte[] body) {
        try {
            return !parse(body).lifted();
        } catch (MalformedDocument e) {
            return false;
        }
    }

    public byte[] toBytes() {
        return write().toBytes();
    }

    private static Exclusion read(ProtoReader in) {
        String reason = "";
        byte[] evidence = {};
        boolean lifted = false;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> reason = in.text();
                case 2 -> evidence = in.bytes();
                case 3 -> lifted = Fields.flag(in);
                default -> throw new MalformedDocument("an exclusion has an unknown field");
            }
        }
        return new Exclusion(reason, evidence, lifted);
    }

    private ProtoWriter write() {
        var out = new ProtoWriter();
        Fields.put(out, 1, reason);
        Fields.put(out, 2, evidence);
        Fields.put(out, 3, lifted);
        return out;
    }
}
