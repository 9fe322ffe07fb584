package network.mycelium.capsules.provider.capsule;

import java.math.BigInteger;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.CapsuleException.Reason;
import network.mycelium.capsules.core.senary.Senary;
import network.mycelium.libp2p.multiformats.Cid;

/// Parses the forms in which users type the id of a capsule.
final class CapsuleIds {
    private static final Pattern SHORT = Pattern.compile("([a-z2-7]*)(?:\\.\\.|…)([a-z2-7]{3,51})");
    private static final String BASE32 = "abcdefghijklmnopqrstuvwxyz234567";
    /// The bits by which base 32 pads the 36 bytes of an id.
    private static final int PADDING_BITS = 2;

    private CapsuleIds() {}

    static Cid resolve(String text, CapsuleStore store) throws CapsuleException {
        Matcher brief = SHORT.matcher(text);
        if (!brief.matches()) {
            return parse(text);
        }
        List<Cid> matches = store.endingWith(lastBytes(brief.group(2))).stream()
                .filter(id -> id.toString().startsWith(brief.group(1))
                        && id.toString().endsWith(brief.group(2)))
                .toList();
        if (matches.isEmpty()) {
            throw new CapsuleException(
                    Reason.NOT_FOUND,
                    "No capsule on this node matches %s. See `job list`, or give the full id.".formatted(text));
        }
        if (matches.size() > 1) {
            throw new CapsuleException(
                    Reason.INVALID, "%d capsules match %s. Give the full id.".formatted(matches.size(), text));
        }
        return matches.getFirst();
    }

    private static Cid parse(String text) throws CapsuleException {
        try {
            return text.matches("[0-5]+") ? Cid.parse(Senary.decode(text)) : Cid.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CapsuleException(
                    Reason.INVALID,
                    "Invalid id \"%s\": expected a CID, or its short form such as bafyr..x4m2k2qa.".formatted(text),
                    e);
        }
    }

    /// The whole bytes that the last characters of an id determine.
    private static byte[] lastBytes(String suffix) {
        BigInteger bits = BigInteger.ZERO;
        for (int i = 0; i < suffix.length(); i++) {
            bits = bits.shiftLeft(5).add(BigInteger.valueOf(BASE32.indexOf(suffix.charAt(i))));
        }
        byte[] bytes = new byte[(5 * suffix.length() - PADDING_BITS) / Byte.SIZE];
        for (int i = 0; i < bytes.length; i++) {
            bytes[bytes.length - 1 - i] =
                    bits.shiftRight(PADDING_BITS + Byte.SIZE * i).byteValue();
        }
        return bytes;
    }
}
