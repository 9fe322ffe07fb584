package network.mycelium.ipfs.core.ipld;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.HexFormat;

/// Holds file names, which are any bytes, in strings without loss. A byte that is not valid UTF-8 becomes an unpaired
/// surrogate from U+DC80 to U+DCFF, as in Python's `surrogateescape`.
public final class NameBytes {
    private static final int ESCAPE = 0xdc00;
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private NameBytes() {}

    /// The string that [#encode] turns into these bytes.
    public static String decode(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        if (text.indexOf('\ufffd') < 0) {
            return text;
        }
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (ESCAPE | in.get() & 0xff));
        }
        return out.flip().toString();
    }

    /// The bytes of a name: UTF-8, except for escaped bytes.
    public static byte[] encode(String name) {
        if (!hasSurrogate(name)) {
            return name.getBytes(UTF_8);
        }
        var out = new ByteArrayOutputStream(name.length());
        name.codePoints().forEach(point -> {
            if (point >= ESCAPE + 0x80 && point <= ESCAPE + 0xff) {
                out.write(point);
            } else {
                out.writeBytes(Character.toString(point).getBytes(UTF_8));
            }
        });
        return out.toByteArray();
    }

    private static boolean hasSurrogate(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (Character.isSurrogate(name.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /// The name for display, with U+FFFD in place of each escaped byte.
    public static String display(String name) {
        if (!hasSurrogate(name)) {
            return name;
        }
        var out = new StringBuilder(name.length());
        name.codePoints()
                .forEach(
                        point -> out.appendCodePoint(Character.getType(point) == Character.SURROGATE ? 0xfffd : point));
        return out.toString();
    }

    /// Percent-encodes all bytes of a name except the unreserved characters of RFC 3986.
    public static String toUrl(String name) {
        var out = new StringBuilder();
        for (byte one : encode(name)) {
            if (one > 0 && (Character.isLetterOrDigit(one) || "-._~".indexOf(one) >= 0)) {
                out.append((char) one);
            } else {
                out.append('%').append(HEX.toHexDigits(one));
            }
        }
        return out.toString();
    }

    /// Decodes percent-encoded text. A `+` stays, and so does a `%` without two hexadecimal digits.
    public static String fromUrl(String text) {
        if (text.indexOf('%') < 0) {
            return text;
        }
        byte[] in = encode(text);
        var out = new ByteArrayOutputStream(in.length);
        int at = 0;
        while (at < in.length) {
            boolean isEscape = in[at] == '%'
                    && at + 2 < in.length
                    && HexFormat.isHexDigit(in[at + 1])
                    && HexFormat.isHexDigit(in[at + 2]);
            out.write(isEscape ? HexFormat.fromHexDigit(in[at + 1]) << 4 | HexFormat.fromHexDigit(in[at + 2]) : in[at]);
            at += isEscape ? 3 : 1;
        }
        return decode(out.toByteArray());
    }
}
