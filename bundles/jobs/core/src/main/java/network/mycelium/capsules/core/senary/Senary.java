package network.mycelium.capsules.core.senary;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;

/// Writes bytes with the digits 0 to 5. Each group of n ≤ 10 bytes is one big-endian number of 3n + 1 digits.
///
/// The encoding is lossless, and keeps the order of inputs that have the same length. It is 3.1 times as long as its
/// input.
public final class Senary {
    private static final int GROUP_BYTES = 10;
    private static final int GROUP_DIGITS = 31;
    private static final int BUFFER_GROUPS = 4096;

    /// A group has 80 bits. Dividing it by 6^12 leaves a quotient and a remainder that each fit into a `long`.
    private static final long SPLIT = 2_176_782_336L;

    private static final int LOW_DIGITS = 12;
    private static final int QUAD = 6 * 6 * 6 * 6;
    /// The four digits of each number below [#QUAD], in ASCII.
    private static final int[] QUADS = IntStream.range(0, QUAD)
            .map(n -> 0x30303030 | (n / 216) << 24 | (n / 36 % 6) << 16 | (n / 6 % 6) << 8 | n % 6)
            .toArray();

    private Senary() {}

    public static String encode(byte[] bytes) {
        return new String(digits(bytes, bytes.length), US_ASCII);
    }

    /// Encodes a stream of any length, in constant memory.
    public static void encode(InputStream in, OutputStream out) throws IOException {
        byte[] buffer = new byte[BUFFER_GROUPS * GROUP_BYTES];
        for (int length; (length = in.readNBytes(buffer, 0, buffer.length)) > 0; ) {
            out.write(digits(buffer, length));
        }
    }

    private static byte[] digits(byte[] bytes, int length) {
        int rest = length % GROUP_BYTES;
        var in = ByteBuffer.wrap(bytes);
        var out = ByteBuffer.allocate(length / GROUP_BYTES * GROUP_DIGITS + (rest == 0 ? 0 : 3 * rest + 1));
        for (int group = 0; group < length / GROUP_BYTES; group++) {
            encodeGroup(in, out);
        }
        if (rest > 0) {
            var last = ByteBuffer.allocate(GROUP_DIGITS);
            encodeGroup(ByteBuffer.allocate(GROUP_BYTES).put(GROUP_BYTES - rest, bytes, length - rest, rest), last);
            out.put(last.array(), GROUP_DIGITS - out.remaining(), out.remaining());
        }
        return out.array();
    }

    private static void encodeGroup(ByteBuffer in, ByteBuffer out) {
        long first = in.getLong();
        long upper = first >>> 8;
        long lower = (upper % SPLIT) << 24 | (first & 0xff) << 16 | (in.getShort() & 0xffff);
        long quotient = ((upper / SPLIT) << 24) + lower / SPLIT;
        int top = (int) (quotient / SPLIT);
        int three = QUADS[top / QUAD];
        out.put((byte) (three >>> 16)).putShort((short) three).putInt(QUADS[top % QUAD]);
        putTwelve(quotient % SPLIT, out);
        putTwelve(lower % SPLIT, out);
    }

    private static void putTwelve(long value, ByteBuffer out) {
        int upper = (int) (value / QUAD);
        out.putInt(QUADS[upper / QUAD]).putInt(QUADS[upper % QUAD]).putInt(QUADS[(int) (value % QUAD)]);
    }

    /// Decodes digits. White space is ignored.
    ///
    /// @throws IllegalArgumentException if the text is not the encoding of any bytes
    public static byte[] decode(String text) {
        var out = new ByteArrayOutputStream();
        try {
            decode(new ByteArrayInputStream(text.getBytes(UTF_8)), out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /// As [#decode(String)], for a stream of any length. Output may precede an error.
    public static void decode(InputStream in, OutputStream out) throws IOException {
        byte[] buffer = new byte[BUFFER_GROUPS * GROUP_DIGITS];
        var bytes = ByteBuffer.allocate(BUFFER_GROUPS * GROUP_BYTES);
        int pending = 0;
        long offset = 0;
        for (int read; (read = in.readNBytes(buffer, pending, buffer.length - pending)) > 0; offset += read) {
            int count = toValues(buffer, pending, read, offset);
            pending = count % GROUP_DIGITS;
            for (int at = 0; at < count - pending; at += GROUP_DIGITS) {
                decodeGroup(buffer, at, bytes);
            }
            out.write(bytes.array(), 0, bytes.position());
            bytes.clear();
            System.arraycopy(buffer, count - pending, buffer, 0, pending);
        }
        if (pending > 0) {
            out.write(decodeRest(buffer, pending));
        }
    }

    /// Replaces characters by their values, drops white space, and returns the new end.
    private static int toValues(byte[] buffer, int from, int length, long offset) {
        int end = from;
        for (int i = from; i < from + length; i++) {
            byte character = buffer[i];
            if (character >= '0' && character <= '5') {
                buffer[end++] = (byte) (character - '0');
            } else if (character != ' ' && character != '\n' && character != '\r' && character != '\t') {
                throw invalid("byte %d is not a digit from 0 to 5".formatted(offset + i - from + 1));
            }
        }
        return end;
    }

    private static void decodeGroup(byte[] values, int at, ByteBuffer out) {
        long quotient = number(values, at, GROUP_DIGITS - LOW_DIGITS);
        long lower = (quotient & 0xffffff) * SPLIT + number(values, at + GROUP_DIGITS - LOW_DIGITS, LOW_DIGITS);
        long upper = (quotient >>> 24) * SPLIT + (lower >>> 24);
        if (upper >>> 56 != 0) {
            throw invalid("a group of digits exceeds 10 bytes");
        }
        out.putLong(upper << 8 | ((lower >>> 16) & 0xff)).putShort((short) lower);
    }

    private static long number(byte[] values, int at, int count) {
        long number = 0;
        for (int i = at; i < at + count; i++) {
            number = number * 6 + values[i];
        }
        return number;
    }

    private static byte[] decodeRest(byte[] values, int count) {
        if (count % 3 != 1 || count == 1) {
            throw invalid("its last group has %d digits; expected 4, 7, 10 and so on".formatted(count));
        }
        byte[] padded = new byte[GROUP_DIGITS];
        System.arraycopy(values, 0, padded, GROUP_DIGITS - count, count);
        var group = ByteBuffer.allocate(GROUP_BYTES);
        decodeGroup(padded, 0, group);
        int zeros = GROUP_BYTES - count / 3;
        if (!Arrays.equals(group.array(), 0, zeros, new byte[zeros], 0, zeros)) {
            throw invalid("its last group exceeds %d bytes".formatted(count / 3));
        }
        return Arrays.copyOfRange(group.array(), zeros, GROUP_BYTES);
    }

    private static IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException("Invalid senary text: " + problem + ".");
    }
}
