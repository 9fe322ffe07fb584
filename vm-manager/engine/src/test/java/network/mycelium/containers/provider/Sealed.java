package network.mycelium.containers.provider;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statement;

/// Sealed statements of a network with one node.
public final class Sealed implements SealedStatements {
    private record Said(Statement statement, byte[] content, Readers readers) {}

    private final Map<String, Said> all = new TreeMap<>();
    private final List<BiConsumer<String, String>> listeners = new CopyOnWriteArrayList<>();
    private long sequence;

    @Override
    public Statement publish(String kind, String key, byte[] content, Readers readers) {
        Statement statement;
        synchronized (this) {
            statement = new Statement(kind, key, ++sequence, Instant.EPOCH, Statement.NEVER, new byte[] {1}, List.of());
            all.put(kind + " " + key, new Said(statement, content, readers));
        }
        listeners.forEach(listener -> listener.accept(kind, key));
        return statement;
    }

    private synchronized Said find(String kind, String key) throws IdentityException {
        Said said = all.get(kind + " " + key);
        if (said == null) {
            throw new IdentityException(IdentityException.Kind.NOT_FOUND, "There is no %s %s.".formatted(kind, key));
        }
        return said;
    }

    @Override
    public Statement withdraw(String kind, String key) throws IdentityException {
        Said said = find(kind, key);
        synchronized (this) {
            all.remove(kind + " " + key);
        }
        return said.statement();
    }

    @Override
    public synchronized List<Statement> of(String kind) {
        List<Statement> found = new ArrayList<>();
        all.values().stream()
                .map(Said::statement)
                .filter(s -> s.kind().equals(kind))
                .forEach(found::add);
        return found;
    }

    @Override
    public byte[] read(String kind, String key) throws IdentityException {
        return find(kind, key).content();
    }

    @Override
    public Readers readers(String kind, String key) throws IdentityException {
        return find(kind, key).readers();
    }

    @Override
    public List<Member> formerReaders(String kind, String key) {
        return List.of();
    }

    @Override
    public AutoCloseable listen(BiConsumer<String, String> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
