package network.mycelium.http.access;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.node.command.Access;

/// What is kept of a token: who has it and what it allows, and not the token itself.
///
/// @param id identifies the token, even if its name is reused
/// @param hash SHA-256 of the token, hexadecimal
/// @param signs whether its bearer may give commands that use the node's key, as its operator does
/// @param expires empty: never
/// @param namespaces the only ones whose deployments it may access; empty for no limit
public record Token(
        String id,
        String name,
        Access access,
        boolean signs,
        Instant made,
        Optional<Instant> expires,
        String hash,
        List<String> namespaces) {
    /// The option by which a command limits itself to namespaces. A token with namespaces can call no other command.
    public static final String SCOPE_OPTION = "--within";

    public Token {
        namespaces = List.copyOf(namespaces);
    }

    boolean hasExpired(Instant now) {
        return expires.isPresent() && !now.isBefore(expires.get());
    }

    public boolean allows(Access least) {
        return access.compareTo(least) >= 0;
    }

    /// What to tell its bearer where it does not allow something.
    public String refusal(String what, Access least) {
        return "The token %s has %s access; %s requires %s.".formatted(name, access.text(), what, least.text());
    }
}
