package network.mycelium.node.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/// The reader for every text file that people save: UTF-8 with or without a byte order mark (BOM), or UTF-16 with one.
/// Lines end with LF, CRLF or CR. No other encoding is guessed, because a wrong guess changes names and passphrases
/// silently. Errors name the file, the position and the remedy, and never quote the content. Thread-safe.
public final class TextFile {
    /// A limit in bytes that suits keys, lists and scripts.
    public static final int DEFAULT_LIMIT = 1 << 20;

    /// The longest first line, in bytes.
    public static final int MAX_LINE = 64 << 10;

    private static final byte[] UTF_8_BOM = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
    private static final String REMEDY =
            "Save the file as UTF-8, or convert it: iconv -f ENCODING -t UTF-8 (such as WINDOWS-1252).";

    private TextFile() {}

    /// Reads a file of at most [#DEFAULT_LIMIT] bytes, as [#decode] does.
    public static String read(Path file) throws IOException {
        return read(file, DEFAULT_LIMIT);
    }

    /// Reads a file as [#decode] does.
    ///
    /// @throws IOException if it has more than `limit` bytes, is not text or cannot be read
    public static String read(Path file, int limit) throws IOException {
        return decode(bytes(file, limit), file.toString());
    }

    /// Reads a file of any content.
    ///
    /// @throws IOException if it has more than `limit` bytes or cannot be read
    public static byte[] bytes(Path file, int limit) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("%s is a directory. Name a file.".formatted(file));
        }
        if (Files.size(file) > limit) {
            throw tooLarge(file.toString(), limit);
        }
        try (InputStream in = Files.newInputStream(file)) {
            return bytes(in, file.toString(), limit);
        }
    }

    /// Reads a stream to its end, and leaves it open.
    ///
    /// @param name of the source, for errors
    /// @throws IOException if it has more than `limit` bytes or cannot be read
    public static byte[] bytes(InputStream in, String name, int limit) throws IOException {
        byte[] content = in.readNBytes(limit);
        if (content.length == limit && in.read() >= 0) {
            throw tooLarge(name, limit);
        }
        return content;
    }

    private static IOException tooLarge(String name, int limit) {
        return new IOException("%s has more than %d bytes. Check that it is the right file.".formatted(name, limit));
    }

    /// Returns the text without its BOM, and with LF for each line end.
    ///
    /// @param name of the source, for errors
    /// @throws IOException if the content is not text
    public static String decode(byte[] content, String name) throws IOException {
        byte[] utf8 = toUtf8(content);
        if (isUtf16(utf8)) {
            throw new IOException("%s is invalid or truncated UTF-16. Save the file as UTF-8.".formatted(name));
        }
        var text = new StringBuilder(utf8.length);
        for (int start = 0, number = 1; start < utf8.length; number++) {
            int end = start;
            while (end < utf8.length && utf8[end] != '\n') {
                end++;
            }
            try {
                text.append(decodeLine(Arrays.copyOfRange(utf8, start, end)));
            } catch (IOException e) {
                throw new IOException("%s, line %d: %s".formatted(name, number, e.getMessage()), e);
            }
            text.append(end < utf8.length ? "\n" : "");
            start = end + 1;
        }
        return text.toString();
    }

    /// Reads the first line of a stream and nothing after it, so a person can type it. Spaces are kept.
    ///
    /// @param name of the source, for errors
    /// @throws IOException if the line is longer than [#MAX_LINE] or is not text
    public static String firstLine(InputStream in, String name) throws IOException {
        return decode(firstLineBytes(in, name), name);
    }

    /// Returns what [#firstLine] would decode, with the BOM.
    public static byte[] firstLineBytes(InputStream in, String name) throws IOException {
        var line = new ByteArrayOutputStream();
        int first = in.read();
        int width = first == 0xFF || first == 0xFE ? 2 : 1;
        for (int b = first; b >= 0; b = in.read()) {
            int second = width == 2 ? in.read() : -1;
            int unit = second < 0 ? b : first == 0xFF ? second << 8 | b : b << 8 | second;
            if (unit == '\n' || unit == '\r') {
                break;
            }
            if (line.size() >= MAX_LINE) {
                throw new IOException("The first line of %s is longer than %d bytes. Check that it is the right file."
                        .formatted(name, MAX_LINE));
            }
            line.write(b);
            if (second >= 0) {
                line.write(second);
            }
        }
        return line.toByteArray();
    }

    /// The first step for formats in which an invalid line must not cost the others: removes the BOM, converts UTF-16
    /// and replaces each CR that is not part of a CRLF with LF. Invalid bytes stay, for [#decodeLine] to report.
    public static byte[] toUtf8(byte[] content) {
        byte[] utf8 = content;
        if (isUtf16(content)) {
            try {
                utf8 = UTF_16.newDecoder()
                        .decode(ByteBuffer.wrap(content))
                        .toString()
                        .getBytes(UTF_8);
            } catch (CharacterCodingException e) {
                // Its BOM is invalid UTF-8, so the next step reports it.
                return content.clone();
            }
        }
        int start = 0;
        // Some tools add a BOM to a text that has one.
        while (utf8.length - start >= UTF_8_BOM.length
                && Arrays.equals(utf8, start, start + UTF_8_BOM.length, UTF_8_BOM, 0, UTF_8_BOM.length)) {
            start += UTF_8_BOM.length;
        }
        utf8 = Arrays.copyOfRange(utf8, start, utf8.length);
        for (int i = 0; i < utf8.length; i++) {
            if (utf8[i] == '\r' && (i + 1 == utf8.length || utf8[i + 1] != '\n')) {
                utf8[i] = '\n';
            }
        }
        return utf8;
    }

    /// Decodes one line of what [#toUtf8] returned. A CR at its end is dropped, and so is a BOM at its start, which
    /// concatenated files have.
    ///
    /// @throws IOException with the column and the remedy; the caller adds the file and the line number
    public static String decodeLine(byte[] line) throws IOException {
        var in = ByteBuffer.wrap(line);
        var out = CharBuffer.allocate(line.length);
        boolean isInvalid = UTF_8.newDecoder().decode(in, out, true).isError();
        String text = out.flip().toString();
        int nul = text.indexOf(0);
        if (nul >= 0) {
            throw new IOException("NUL byte at column %d: the file is binary, or UTF-16 without a byte order mark. %s"
                    .formatted(text.codePointCount(0, nul) + 1, "Save it as UTF-8."));
        }
        if (isInvalid) {
            throw new IOException(
                    "invalid UTF-8 at column %d. %s".formatted(text.codePointCount(0, text.length()) + 1, REMEDY));
        }
        return text.substring(text.startsWith("\uFEFF") ? 1 : 0, text.length() - (text.endsWith("\r") ? 1 : 0));
    }

    private static boolean isUtf16(byte[] content) {
        int mark = content.length < 2 ? 0 : (content[0] & 0xFF) << 8 | (content[1] & 0xFF);
        return mark == 0xFEFF || mark == 0xFFFE;
    }
}
