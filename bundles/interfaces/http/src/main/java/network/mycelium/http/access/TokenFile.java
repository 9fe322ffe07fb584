package network.mycelium.http.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.command.Access;

/// The tokens on disk: a line each of id, access (`operator` if it signs), times in ISO 8601 (`-` for never), hash and
/// name. The access of a token with namespaces ends in `@A,B`, which earlier versions refuse. A line that cannot be
/// read is passed over, and kept.
final class TokenFile {
    private static final String HEAD = "mycelium http tokens 1";

    private static final String OPERATOR = "operator";

    private final Path file;

    TokenFile(Path file) {
        this.file = file;
    }

    /// @param damaged lines that cannot be read
    record Content(List<Token> tokens, List<String> damaged) {}

    /// @throws IOException if it is there and cannot be read, or has another format
    Content read() throws IOException {
        List<String> lines;
        try {
            lines = Files.readAllLines(file, StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return new Content(List.of(), List.of());
        }
        if (lines.isEmpty() || !lines.getFirst().equals(HEAD)) {
            throw new IOException(
                    "%s does not begin with \"%s\": it is damaged, or of another version. Move it away and create the tokens again."
                            .formatted(file, HEAD));
        }
        List<Token> tokens = new ArrayList<>();
        List<String> damaged = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            parse(line).ifPresentOrElse(tokens::add, () -> damaged.add(line));
        }
        return new Content(tokens, damaged);
    }

    private static Optional<Token> parse(String line) {
        String[] parts = line.split(" ", 6);
        if (parts.length < 6 || !parts[4].matches("[0-9a-f]{64}") || parts[5].isBlank()) {
            return Optional.empty();
        }
        try {
            Optional<Instant> expires = parts[3].equals("-") ? Optional.empty() : Optional.of(Instant.parse(parts[3]));
            String[] rights = parts[1].split("@", 2);
            List<String> namespaces = rights.length == 1 ? List.of() : List.of(rights[1].split(",", -1));
            if (!namespaces.stream().allMatch(namespace -> namespace.matches(Tokens.NAMESPACE))) {
                return Optional.empty();
            }
            boolean signs = rights[0].equals(OPERATOR);
            Access access = signs ? Access.FULL : Access.parse(rights[0]);
            return Optional.of(new Token(
                    parts[0], parts[5], access, signs, Instant.parse(parts[2]), expires, parts[4], namespaces));
        } catch (DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    void write(Content content) throws IOException {
        var text = new StringBuilder(HEAD).append('\n');
        for (Token token : content.tokens()) {
            text.append(String.join(
                            " ",
                            token.id(),
                            (token.signs() ? OPERATOR : token.access().text())
                                    + (token.namespaces().isEmpty() ? "" : "@" + String.join(",", token.namespaces())),
                            token.made().toString(),
                            token.expires().map(Instant::toString).orElse("-"),
                            token.hash(),
                            token.name()))
                    .append('\n');
        }
        content.damaged().forEach(line -> text.append(line).append('\n'));
        Files.createDirectories(file.getParent());
        AtomicFiles.writePrivate(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
