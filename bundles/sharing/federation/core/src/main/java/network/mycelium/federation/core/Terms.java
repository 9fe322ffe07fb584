package network.mycelium.federation.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// The text that both networks sign, such as a licence or a data-use policy. Lines end in `\n`.
public record Terms(String text) {
    public static final int MAX_BYTES = 8 << 10;
    public static final Terms NONE = new Terms("");

    public Terms {
        text = text.replace("\r\n", "\n").replace('\r', '\n').strip();
        if (text.getBytes(UTF_8).length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "The terms exceed %d bytes. Name a longer text by its URL and hash.".formatted(MAX_BYTES));
        }
        if (text.chars().anyMatch(c -> Character.isISOControl(c) && c != '\n' && c != '\t')) {
            throw new IllegalArgumentException("The terms contain control characters: expected plain text.");
        }
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    /// The SHA-256 of the text, in hexadecimal digits.
    public String hash() {
        return HexFormat.of()
                .formatHex(Multihash.digest(Multicodec.SHA2_256, text.getBytes(UTF_8))
                        .digest());
    }
}
