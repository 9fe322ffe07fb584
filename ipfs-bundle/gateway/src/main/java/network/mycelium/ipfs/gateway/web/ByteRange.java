package network.mycelium.ipfs.gateway.web;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.support.http.HttpException;

/// A part of a file.
///
/// @param from its first byte
/// @param to the one after the last
record ByteRange(long from, long to) {
    /// Longer numbers are beyond any file.
    private static final String NUMBER = "[0-9]{1,18}";

    private static final Pattern HTTP = Pattern.compile("bytes=(%s)?-(%s)?".formatted(NUMBER, NUMBER));
    private static final Pattern ENTITY = Pattern.compile("(-?%s):(\\*|-?%s)".formatted(NUMBER, NUMBER));

    long length() {
        return to - from;
    }

    /// The header `Range` (RFC 9110, section 14).
    ///
    /// @return empty for the whole file: also if several ranges are asked for, or the header makes no sense
    /// @throws HttpException 416 if the file ends before the range begins
    static Optional<ByteRange> ofHeader(String header, long size) throws HttpException {
        Matcher match = HTTP.matcher(header.replace(" ", ""));
        if (!match.matches() || match.group(1) == null && match.group(2) == null) {
            return Optional.empty();
        }
        long last = match.group(2) == null ? size - 1 : Long.parseLong(match.group(2));
        long from;
        if (match.group(1) == null) {
            from = Math.max(0, size - last);
            if (last == 0 || size == 0) {
                throw beyond(size);
            }
            return Optional.of(new ByteRange(from, size));
        }
        from = Long.parseLong(match.group(1));
        if (match.group(2) != null && last < from) {
            return Optional.empty();
        }
        if (from >= size) {
            throw beyond(size);
        }
        return Optional.of(new ByteRange(from, Math.min(last + 1, size)));
    }

    private static HttpException beyond(long size) {
        return new HttpException(
                416, "The file has %d bytes".formatted(size), Map.of("Content-Range", "bytes */" + size));
    }

    /// The parameter `entity-bytes` (IPIP-0402): both ends are part of it, and count from the end of the file if they
    /// are negative.
    ///
    /// @return of length 0 if there is nothing between them
    /// @throws HttpException 400 if it makes no sense, or is beyond the file
    static ByteRange ofEntity(String text, long size) throws HttpException {
        Matcher match = checked(text);
        long from = fromStart(match.group(1), size);
        long to = match.group(2).equals("*") ? size : fromStart(match.group(2), size) + 1;
        if (from >= size && size > 0) {
            throw new HttpException(400, "The bytes %s are beyond the end: there are %d".formatted(text, size));
        }
        long begin = Math.clamp(from, 0, size);
        return new ByteRange(begin, Math.clamp(to, begin, size));
    }

    /// @throws HttpException 400 if it makes no sense
    static Matcher checked(String text) throws HttpException {
        Matcher match = ENTITY.matcher(text);
        if (!match.matches()) {
            throw new HttpException(400, "entity-bytes has the form FROM:TO, such as 0:1023 or -1024:*, not " + text);
        }
        return match;
    }

    private static long fromStart(String number, long size) {
        long value = Long.parseLong(number);
        return number.startsWith("-") ? size + value : value;
    }
}
