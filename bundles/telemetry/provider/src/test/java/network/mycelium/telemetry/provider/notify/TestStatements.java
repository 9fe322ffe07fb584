package network.mycelium.telemetry.provider.notify;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;

/// The plain and the sealed statements of a network with one node.
final class TestStatements {
    final Map<String, Statement> plain = new ConcurrentSkipListMap<>();
    final Map<String, Statement> sealed = new ConcurrentSkipListMap<>();

    private volatile Consumer<Statement> listener = _ -> {};

    @SuppressWarnings("unchecked")
    NetworkChannels channels() {
        Statements statements = Fakes.of(
                Statements.class,
                Map.of(
                        "publish", a -> publish(plain, a),
                        "of", _ -> List.copyOf(plain.values()),
                        "find", a -> Optional.ofNullable(plain.get((String) a.get(1))),
                        "proposals", _ -> List.of(),
                        "listen",
                                a -> {
                                    listener = (Consumer<Statement>) a.getFirst();
                                    return (AutoCloseable) () -> {};
                                }));
        SealedStatements secrets = Fakes.of(
                SealedStatements.class,
                Map.of(
                        "publish", a -> publish(sealed, a),
                        "withdraw", a -> sealed.remove((String) a.get(1)),
                        "of", _ -> List.copyOf(sealed.values()),
                        "readers", _ -> new SealedStatements.Readers(Access.STANDARD, List.of(), Map.of()),
                        "read", a -> read((String) a.get(1))));
        return new NetworkChannels(statements, secrets);
    }

    private byte[] read(String key) throws IdentityException {
        if (!sealed.containsKey(key)) {
            throw new IdentityException(IdentityException.Kind.NOT_FOUND, "There is no secret " + key + ".");
        }
        return sealed.get(key).body();
    }

    /// @param arguments kind, key and body
    Statement publish(Map<String, Statement> store, List<Object> arguments) {
        var statement = new Statement(
                (String) arguments.get(0),
                (String) arguments.get(1),
                1,
                Instant.EPOCH,
                Statement.NEVER,
                (byte[]) arguments.get(2),
                List.of());
        store.put(statement.key(), statement);
        listener.accept(statement);
        return statement;
    }
}
