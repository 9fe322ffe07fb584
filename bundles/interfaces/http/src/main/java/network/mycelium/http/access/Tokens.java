package network.mycelium.http.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import network.mycelium.files.Sha256;
import network.mycelium.node.command.Access;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// The tokens that grant access to the HTTP API. A token is 256 random bits; of it only the SHA-256 is kept, which
/// is enough because nobody guesses so many bits. Thread-safe.
@Component(service = Tokens.class)
public final class Tokens {
    /// What a token begins with, so that it is known for one wherever it lies about.
    static final String PREFIX = "mycelium-http-";
    /// At most; then some must be revoked.
    static final int MAX = 256;
    static final String NAMESPACE = "[a-z0-9][a-z0-9-]{0,62}";
    /// How long before its end a token is reported.
    private static final Duration NOTICE = Duration.ofDays(7);

    private static final int BYTES = 32;
    private static final String NAME = "[\\p{L}\\p{N}][\\p{L}\\p{N} ._-]{0,63}";

    private final TokenFile file;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private volatile TokenFile.Content content;

    @Activate
    public Tokens(BundleContext context) throws IOException {
        this(Path.of(context.getProperty("mycelium.home")).resolve("state/http/tokens"), Clock.systemUTC());
    }

    public Tokens(Path file, Clock clock) throws IOException {
        this.file = new TokenFile(file);
        this.clock = clock;
        this.content = this.file.read();
    }

    /// A token that was just made.
    ///
    /// @param secret what its bearer shows; it is never told again
    public record Made(Token token, String secret) {}

    /// @param life empty: until it is revoked
    /// @throws IllegalArgumentException if the name is taken or no name
    public Made make(String name, Access access, Optional<Duration> life) throws IOException {
        return make(name, access, false, life);
    }

    /// @param signs whether its bearer may have the node sign
    public Made make(String name, Access access, boolean signs, Optional<Duration> life) throws IOException {
        return make(name, access, signs, life, List.of());
    }

    /// @param namespaces see [Token#namespaces]
    public synchronized Made make(
            String name, Access access, boolean signs, Optional<Duration> life, List<String> namespaces)
            throws IOException {
        for (String namespace : namespaces) {
            if (!namespace.matches(NAMESPACE)) {
                throw new IllegalArgumentException(
                        "Invalid namespace \"%s\": expected lowercase letters, digits and hyphens."
                                .formatted(namespace));
            }
        }
        if (!name.matches(NAME)) {
            throw new IllegalArgumentException(
                    "Invalid token name \"%s\": expected at most 64 letters, digits, spaces, dots and dashes."
                            .formatted(name));
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        List<Token> tokens = new ArrayList<>(content.tokens());
        if (tokens.stream().anyMatch(token -> token.name().equals(name))) {
            throw new IllegalArgumentException(
                    "There is a token %s already: revoke it first, or choose another name.".formatted(name));
        }
        if (tokens.size() >= MAX) {
            throw new IllegalStateException("There are %d tokens, which is the limit: revoke some.".formatted(MAX));
        }
        byte[] bits = new byte[BYTES];
        random.nextBytes(bits);
        String secret = PREFIX + HexFormat.of().formatHex(bits);
        byte[] id = new byte[4];
        random.nextBytes(id);
        var token = new Token(
                HexFormat.of().formatHex(id), name, access, signs, now, life.map(now::plus), hash(secret), namespaces);
        tokens.add(token);
        save(tokens);
        return new Made(token, secret);
    }

    public List<Token> list() {
        return content.tokens();
    }

    /// The tokens that end within a week. One that was made for two weeks or less is meant to end, and is left out.
    public List<Token> expiring() {
        Instant now = clock.instant();
        return list().stream()
                .filter(token -> !token.hasExpired(now) && token.hasExpired(now.plus(NOTICE)))
                .filter(token -> !token.hasExpired(token.made().plus(NOTICE.multipliedBy(2))))
                .toList();
    }

    /// Lines of the file that cannot be read.
    public int damaged() {
        return content.damaged().size();
    }

    /// @throws IllegalArgumentException if there is none of that name or id
    public synchronized Token revoke(String nameOrId) throws IOException {
        Token revoked = content.tokens().stream()
                .filter(token -> token.name().equals(nameOrId) || token.id().equals(nameOrId))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no token %s; `http token list` lists them.".formatted(nameOrId)));
        save(content.tokens().stream().filter(token -> token != revoked).toList());
        return revoked;
    }

    private void save(List<Token> tokens) throws IOException {
        var changed = new TokenFile.Content(List.copyOf(tokens), content.damaged());
        file.write(changed);
        content = changed;
    }

    /// Whose token this is. Takes as long whatever is right of it.
    ///
    /// @return empty if it is none, or none any more
    Optional<Token> find(String secret) {
        byte[] hash = hash(secret).getBytes(StandardCharsets.US_ASCII);
        Token found = null;
        for (Token token : content.tokens()) {
            if (MessageDigest.isEqual(hash, token.hash().getBytes(StandardCharsets.US_ASCII))) {
                found = token;
            }
        }
        return Optional.ofNullable(found).filter(token -> !token.hasExpired(clock.instant()));
    }

    /// Whether a token that was found is one still.
    public boolean holds(Token token) {
        return content.tokens().contains(token) && !token.hasExpired(clock.instant());
    }

    private static String hash(String secret) {
        return Sha256.of(secret.getBytes(StandardCharsets.UTF_8));
    }
}
