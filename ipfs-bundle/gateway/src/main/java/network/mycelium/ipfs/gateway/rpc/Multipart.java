package network.mycelium.ipfs.gateway.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.support.http.HttpException;

/// Files in a request (RFC 7578), one after the other, as they arrive. It holds a buffer and no file. For one thread.
public final class Multipart {
    private static final int BUFFER = 64 << 10;
    private static final int MAX_HEAD = 16 << 10;
    private static final Pattern BOUNDARY = Pattern.compile("boundary=(?:\"([^\"]{1,70})\"|([^\\s;]{1,70}))");
    private static final Pattern NAME = Pattern.compile("[;\\s]name=\"((?:[^\"\\\\]|\\\\.)*)\"");
    private static final Pattern FILE = Pattern.compile("[;\\s]filename=\"((?:[^\"\\\\]|\\\\.)*)\"");

    /// @param name of the field
    /// @param file what it is called; empty if it is not said
    /// @param type its media type, in lower case; empty if it is not said
    /// @param body to be read before the next part is asked for; what is left of it is skipped
    public record Part(String name, String file, String type, InputStream body) {}

    private final InputStream in;
    private final byte[] delimiter;
    /// How far the delimiter can be moved on when this byte stands where it would end.
    private final byte[] skips = new byte[256];

    private final byte[] buffer = new byte[BUFFER];
    private int position;
    private int limit;
    /// No delimiter begins before it.
    private int searched;
    private Body body = new Body();
    private boolean ended;

    /// @param contentType of the request
    /// @throws HttpException 400 if it is no `multipart`
    Multipart(String contentType, InputStream in) throws HttpException {
        Matcher boundary = BOUNDARY.matcher(contentType);
        if (!contentType.toLowerCase(Locale.ROOT).startsWith("multipart/") || !boundary.find()) {
            throw new HttpException(400, "Files come as multipart/form-data, with a boundary");
        }
        String text = boundary.group(1) == null ? boundary.group(2) : boundary.group(1);
        this.in = in;
        this.delimiter = ("\r\n--" + text).getBytes(UTF_8);
        Arrays.fill(skips, (byte) delimiter.length);
        for (int i = 0; i < delimiter.length - 1; i++) {
            skips[delimiter[i] & 0xff] = (byte) (delimiter.length - 1 - i);
        }
        // The first part has none before its delimiter.
        buffer[0] = '\r';
        buffer[1] = '\n';
        limit = 2;
    }

    /// @return empty after the last one
    /// @throws HttpException 400 if the request is cut off, or is none of these
    public Optional<Part> next() throws IOException {
        if (ended) {
            return Optional.empty();
        }
        body.transferTo(OutputStream.nullOutputStream());
        position += delimiter.length;
        if (line().startsWith("--")) {
            ended = true;
            return Optional.empty();
        }
        String disposition = "";
        String type = "";
        int size = 0;
        for (String line; !(line = line()).isEmpty(); ) {
            size += line.length();
            if (size > MAX_HEAD) {
                throw new HttpException(
                        400, "A part of the request has a head of more than %d bytes".formatted(MAX_HEAD));
            }
            int colon = line.indexOf(':');
            String value = line.substring(colon + 1).strip();
            switch (line.substring(0, Math.max(0, colon)).toLowerCase(Locale.ROOT)) {
                case "content-disposition" -> disposition = value;
                case "content-type" -> type = value.toLowerCase(Locale.ROOT);
                default -> {}
            }
        }
        searched = position;
        body = new Body();
        return Optional.of(new Part(value(NAME, disposition), value(FILE, disposition), type, body));
    }

    private static String value(Pattern pattern, String disposition) {
        Matcher match = pattern.matcher(disposition);
        return match.find() ? match.group(1).replaceAll("\\\\(.)", "$1") : "";
    }

    /// Up to the end of the line, without it. The last one may have none.
    private String line() throws IOException {
        var out = new ByteArrayOutputStream();
        while (true) {
            if (position == limit && !fill()) {
                return NameBytes.decode(out.toByteArray());
            }
            byte next = buffer[position++];
            if (next == '\n') {
                return NameBytes.decode(out.toByteArray()).stripTrailing();
            }
            out.write(next);
            if (out.size() > MAX_HEAD) {
                throw new HttpException(
                        400, "A part of the request has a line of more than %d bytes".formatted(MAX_HEAD));
            }
        }
    }

    /// @return whether there was more
    private boolean fill() throws IOException {
        if (position > 0) {
            System.arraycopy(buffer, position, buffer, 0, limit - position);
            limit -= position;
            searched = Math.max(0, searched - position);
            position = 0;
        }
        int read = in.read(buffer, limit, buffer.length - limit);
        limit += Math.max(0, read);
        return read > 0;
    }

    /// Moves `searched` to the next delimiter, or to where one might begin. It looks at few of the bytes (Horspool's
    /// algorithm), for all that is uploaded goes through here.
    ///
    /// @return whether it is there
    private boolean search() {
        int last = delimiter.length - 1;
        searched = Math.max(searched, position);
        while (searched <= limit - delimiter.length) {
            if (Arrays.equals(buffer, searched, searched + delimiter.length, delimiter, 0, delimiter.length)) {
                return true;
            }
            searched += skips[buffer[searched + last] & 0xff];
        }
        return false;
    }

    private final class Body extends InputStream {
        private boolean isOver;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0 || isOver) {
                return isOver ? -1 : 0;
            }
            while (true) {
                boolean found = search();
                if (searched > position) {
                    int size = Math.min(length, searched - position);
                    System.arraycopy(buffer, position, bytes, offset, size);
                    position += size;
                    return size;
                }
                if (found) {
                    isOver = true;
                    return -1;
                }
                if (!fill()) {
                    throw new HttpException(400, "The request ends in the midst of a file");
                }
            }
        }
    }
}
