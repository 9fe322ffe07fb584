package network.mycelium.federation.core;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.zip.CRC32;

/// The text form of offers and answers: a prefix, then the bytes and their CRC-32 in base64url.
public enum Token {
    OFFER("accept"),
    ANSWER("confirm");

    public static final int MAX_CHARACTERS = 200_000;

    private final String command;

    Token(String command) {
        this.command = command;
    }

    /// Whether the text begins like an offer or an answer.
    public static boolean isToken(String text) {
        return Arrays.stream(values()).anyMatch(kind -> text.strip().startsWith(kind.prefix()));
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
        String damaged = "it is incomplete or damaged; copy it again";
        byte[] checked;
        try {
            checked = Base64.getUrlDecoder().decode(compact.substring(prefix().length()));
        } catch (IllegalArgumentException e) {
            throw invalid(damaged);
        }
        int length = checked.length - Integer.BYTES;
        byte[] bytes = Arrays.copyOf(checked, Math.max(0, length));
        if (length < 0 || ByteBuffer.wrap(checked).getInt(length) != checksum(bytes)) {
            throw invalid(damaged);
        }
        return bytes;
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
