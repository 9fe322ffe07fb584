package network.mycelium.identity.provider.compat;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.ProtocolHandler;

/// Keeps an inbound connection open until its one stream was served, for an admission that refuses it afterwards.
/// Thread-safe.
final class InboundStreams {
    private final Map<Connection, CompletableFuture<Void>> served = Collections.synchronizedMap(new WeakHashMap<>());

    private CompletableFuture<Void> of(Connection connection) {
        return served.computeIfAbsent(connection, _ -> new CompletableFuture<>());
    }

    ProtocolHandler finishing(ProtocolHandler handler) {
        return stream -> {
            try {
                handler.handle(stream);
            } finally {
                of(stream.connection()).complete(null);
            }
        };
    }

    void await(Connection connection) throws IOException {
        try {
            of(connection).get(UpgradeMessage.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new Libp2pException(Libp2pException.Kind.REFUSED, connection.peer() + " sent no request", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Libp2pException(Libp2pException.Kind.CLOSED, "The thread was interrupted", e);
        }
    }
}
