package network.mycelium.federation.core;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/// The text form of offers and answers: a prefix, then the bytes and their CRC-32 in base64url.
public enum Token {
    OFFER("accept"),
    ANSWER("confirm");

    public static final int MAX_CHARACTERS = 200_000;

    /// Lines after a token that may look like a part of it, such as a name or the dashes before a signature.
    private static final int MAX_TRAILING_LINES = 4;

    private final String command;

    Token(String command) {
        this.command = command;
    }

    /// Whether the text begins like an offer or an answer.
    public static boolean isToken(String text) {
        return Arrays.stream(values()).anyMatch(kind -> text.strip().startsWith(kind.prefix()));
    }

    /// Finds the last token in a command's output or in a mail, also a quoted one.
    ///
    /// @return the text itself if it has none
    public static String extract(String text) {
        List<String> lines = text.lines()
                .map(line -> line.replaceFirst("^[>\\h]+", "").strip())
                .toList();
        int first = lines.size() - 1;
        while (first >= 0 && !isToken(lines.get(first))) {
            first--;
        }
        if (first < 0) {
            return text;
        }
        List<String> parts = new ArrayList<>(List.of(lines.get(first)));
        lines.stream()
                .skip(first + 1L)
                .filter(line -> !line.isEmpty())
                .takeWhile(line -> line.matches("[\\w-]+"))
                .forEach(parts::add);
        return IntStream.rangeClosed(0, Math.min(MAX_TRAILING_LINES, parts.size() - 1))
                .mapToObj(dropped -> String.join("", parts.subList(0, parts.size() - dropped)))
                .filter(token ->
                        payload(token.substring(token.indexOf(':') + 1)).isPresent())
                .findFirst()
                .orElseGet(() -> String.join("", parts));
    }

    public String encode(byte[] bytes) {
        byte[] checked = ByteBuffer.allocate(bytes.length + Integer.BYTES)
                .put(bytes)
                .putInt(checksum(bytes))
                .array();
        return prefix() + Base64.getUrlEncoder().withoutPadding().encodeToString(checked);
    }

    /// Ignores white space, because mail programs break long lines.
    ///
    /// @throws IllegalArgumentException if the text is not a complete token of this kind
    public byte[] decode(String text) {
        if (text.length() > MAX_CHARACTERS) {
            throw invalid("it has more than %d characters".formatted(MAX_CHARACTERS));
        }
        String compact = text.replaceAll("[\\s\\h]", "");
        for (Token other : values()) {
            if (other != this && compact.startsWith(other.prefix())) {
                throw invalid("this is an %s; use `federation %s`".formatted(other.noun(), other.command));
            }
        }
        if (!compact.startsWith(prefix())) {
            throw invalid("expected a text that starts with " + prefix());
        }
        return payload(compact.substring(prefix().length()))
                .orElseThrow(() -> invalid("it is incomplete or damaged; copy it again"));
    }

    /// Empty if the text is not base64url, or if its checksum is wrong.
    private static Optional<byte[]> payload(String encoded) {
        byte[] checked;
        try {
            checked = Base64.getUrlDecoder().decode(encoded);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        int length = checked.length - Integer.BYTES;
        return Optional.of(Arrays.copyOf(checked, Math.max(0, length)))
                .filter(bytes -> length >= 0 && ByteBuffer.wrap(checked).getInt(length) == checksum(bytes));
    }

    private IllegalArgumentException invalid(String why) {
        return new IllegalArgumentException("Invalid %s: %s.".formatted(noun(), why));
    }

    private String noun() {
        return name().toLowerCase(Locale.ROOT);
    }

    private String prefix() {
        return "mycelium-" + noun() + ":";
    }

    private static int checksum(byte[] bytes) {
        var crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
