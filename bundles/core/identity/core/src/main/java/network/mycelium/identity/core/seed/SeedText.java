package network.mycelium.identity.core.seed;

import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.MalformedDocument;

/// A seed spore as a file or a web server has it: text, of which each line stands for itself. So it can be
/// pasted and mailed, and what is not understood does no harm.
///
/// @param envelope the signed document; not copied
/// @param ticket lets any reader join; it has its own signature
public record SeedText(Optional<byte[]> envelope, Optional<String> ticket) {
    /// In characters.
    public static final int MAX_SIZE = 64 << 10;

    /// How the line of a ticket begins.
    public static final String TICKET = "mycelium2-";

    private static final String DOCUMENT = "mycelium-seed1-";
    private static final String ABOUT =
            "# A seed spore: the way into a Mycelium network. `mycelium join --seed-spore` reads it.\n";

    /// @throws MalformedDocument if there is neither a document nor a ticket in it
    public static SeedText parse(String text) {
        Fields.require(text.length() <= MAX_SIZE, "a seed spore has at most 64 KiB");
        var found = new SeedText(first(text, DOCUMENT).map(SeedText::decode), first(text, TICKET));
        Fields.require(
                found.envelope.isPresent() || found.ticket.isPresent(),
                "invalid seed spore: expected a line that begins with %s or %s".formatted(DOCUMENT, TICKET));
        return found;
    }

    private static Optional<String> first(String text, String prefix) {
        return text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(prefix))
                .findFirst();
    }

    private static byte[] decode(String line) {
        try {
            return Base64.getUrlDecoder().decode(line.substring(DOCUMENT.length()));
        } catch (IllegalArgumentException e) {
            throw new MalformedDocument("a seed spore is damaged: " + e.getMessage());
        }
    }

    @Override
    public String toString() {
        Stream<String> lines = Stream.concat(
                envelope.stream()
                        .map(bytes -> DOCUMENT
                                + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes)),
                ticket.stream());
        return lines.map(line -> line + "\n").reduce(ABOUT, String::concat);
    }
}
