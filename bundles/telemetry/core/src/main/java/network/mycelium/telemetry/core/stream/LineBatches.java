package network.mycelium.telemetry.core.stream;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.Streams;

/// Splits input into one payload per line, as it arrives. It drops a byte order mark, line ends and empty lines, and
/// converts UTF-16 with a byte order mark to UTF-8. All other bytes stay as they are. Not thread-safe.
public final class LineBatches {
    /// Less than a payload, so a line that is too long is always the first one of its chunk.
    private static final int CHUNK = 128 << 10;
    private static final byte[] UTF_8_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private final PushbackInputStream in;
    private final byte[] buffer = new byte[CHUNK];
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    /// Null unless the input is UTF-16.
    private Reader wide;

    private boolean begun;
    private boolean ended;
    private long number = 1;

    public LineBatches(InputStream in) {
        this.in = new PushbackInputStream(in, UTF_8_MARK.length);
    }

    /// Waits for a line, and returns all that have arrived, within the limits of one [Streams#publish].
    ///
    /// @return no lines at the end of the input
    /// @throws StreamException for a line that is too long, after the lines before it were returned
    public List<byte[]> next() throws IOException {
        List<byte[]> lines = new ArrayList<>();
        while (lines.isEmpty() && !ended) {
            if (!chunk.hasRemaining() && !fill()) {
                ended = true;
                endLine(lines);
            }
            split(lines);
        }
        return lines;
    }

    private void split(List<byte[]> lines) {
        while (chunk.hasRemaining() && lines.size() < Streams.MAX_BATCH_MESSAGES) {
            int start = chunk.position();
            int end = start;
            while (end < chunk.limit() && chunk.get(end) != '\n') {
                end++;
            }
            line.write(chunk.array(), start, end - start);
            // One more byte may be the CR of the line end.
            checkLength(line.size() - 1);
            chunk.position(Math.min(end + 1, chunk.limit()));
            if (end < chunk.limit()) {
                endLine(lines);
            }
        }
    }

    private void endLine(List<byte[]> lines) {
        byte[] bytes = line.toByteArray();
        int length = bytes.length > 0 && bytes[bytes.length - 1] == '\r' ? bytes.length - 1 : bytes.length;
        checkLength(length);
        if (length > 0) {
            lines.add(length == bytes.length ? bytes : Arrays.copyOf(bytes, length));
        }
        line.reset();
        number++;
    }

    private void checkLength(int length) {
        if (length > Streams.MAX_PAYLOAD) {
            throw new StreamException(
                    StreamException.Kind.LIMIT,
                    "Line %d exceeds the limit of %d KiB for a message.".formatted(number, Streams.MAX_PAYLOAD >> 10));
        }
    }

    private boolean fill() throws IOException {
        if (!begun) {
            begun = true;
            readMark();
        }
        if (wide != null) {
            return fillFromWide();
        }
        int count = in.read(buffer);
        chunk = ByteBuffer.wrap(buffer, 0, Math.max(0, count));
        return count >= 0;
    }

    /// Waits for a further byte only while the input can still start with a mark.
    private void readMark() throws IOException {
        int first = in.read();
        if (first < 0) {
            return;
        }
        in.unread(first);
        if (first == 0xef) {
            byte[] start = in.readNBytes(UTF_8_MARK.length);
            in.unread(Arrays.equals(start, UTF_8_MARK) ? new byte[0] : start);
        } else if (first >= 0xfe) {
            byte[] start = in.readNBytes(2);
            in.unread(start);
            if (start.length == 2 && (start[0] ^ start[1]) == 1) {
                wide = new InputStreamReader(in, UTF_16.newDecoder());
            }
        }
    }

    private boolean fillFromWide() throws IOException {
        char[] chars = new char[CHUNK / 4];
        try {
            int count = wide.read(chars, 0, chars.length - 1);
            if (count > 0 && Character.isHighSurrogate(chars[count - 1])) {
                count += wide.read(chars, count, 1);
            }
            chunk = ByteBuffer.wrap(new String(chars, 0, Math.max(0, count)).getBytes(UTF_8));
            return count >= 0;
        } catch (CharacterCodingException e) {
            throw new StreamException(
                    StreamException.Kind.INVALID,
                    "The input is invalid UTF-16 in or after line %d. Save it as UTF-8.".formatted(number),
                    e);
        }
    }
}
