package network.mycelium.component.director.statement;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;

/// Says something to the network in this node's name.
public final class Signing {
    public static final Duration FOREVER = Duration.ofDays(100 * 365);

    private Signing() {}

    /// @param body throws [IllegalArgumentException] if it makes no sense
    public static Statement publish(
            Statements statements, String kind, String key, Supplier<byte[]> body, Duration life)
            throws RefusedException {
        try {
            return statements.publish(kind, key, body.get(), life);
        } catch (IllegalArgumentException | IdentityException e) {
            throw new RefusedException(e.getMessage(), e);
        }
    }

    /// The same, in place of what was read and of nothing else.
    ///
    /// @param read what held about that; empty: nothing
    public static Statement replace(
            Statements statements,
            String kind,
            String key,
            Supplier<byte[]> body,
            Duration life,
            Optional<Statement> read)
            throws RefusedException {
        try {
            return statements.publish(kind, key, body.get(), life, read);
        } catch (IllegalArgumentException | IdentityException e) {
            throw new RefusedException(e.getMessage(), e);
        }
    }

    /// Somebody said something else about that since it was read.
    public static RefusedException outdated(String what) {
        var why = new IdentityException(
                IdentityException.Kind.CHANGED, "%s was changed meanwhile; check it and retry.".formatted(what));
        return new RefusedException(why.getMessage(), why);
    }
}
