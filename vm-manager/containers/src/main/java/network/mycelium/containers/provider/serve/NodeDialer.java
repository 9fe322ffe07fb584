package network.mycelium.containers.provider.serve;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.containers.network.ByteStream;
import network.mycelium.containers.network.Dialer;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.provider.directory.AnnouncedReplica;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;

/// Opens streams to replicas on other nodes, on the connections that are there. Thread-safe.
record NodeDialer(Host host, ImportedServices imports, DialFailures failures) implements Dialer {
    static final String PROTOCOL = AnnouncedReplica.PROTOCOL;

    @Override
    public ByteStream open(String node, Duration limit) throws IOException {
        PeerId peer = PeerId.parse(node);
        Connection there = host.connection(peer).orElse(null);
        Stream stream = there != null ? there.open(PROTOCOL) : dial(peer, limit);
        return new StreamBytes(stream);
    }

    @Override
    public ByteStream openImported(String service, ServicePort port) throws IOException {
        return imports.open(service, port);
    }

    /// A peer that is not connected may be unreachable, which takes long to detect.
    private Stream dial(PeerId peer, Duration limit) throws IOException {
        var dialled = new CompletableFuture<Stream>();
        Thread thread = Thread.ofVirtual().name("dial-" + peer.brief()).start(() -> {
            try {
                Stream stream = host.open(peer, PROTOCOL);
                if (!dialled.complete(stream)) {
                    stream.reset();
                }
            } catch (IOException | RuntimeException e) {
                dialled.completeExceptionally(e);
            }
        });
        try {
            return dialled.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            failures.add(peer.toString());
            throw new IOException(
                    "%s is unreachable: %s".formatted(peer.brief(), e.getCause().getMessage()), e);
        } catch (TimeoutException | InterruptedException e) {
            dialled.cancel(false);
            thread.interrupt();
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("Interrupted while connecting to " + peer.brief());
            }
            failures.add(peer.toString());
            throw new IOException("%s did not respond within %d ms".formatted(peer.brief(), limit.toMillis()), e);
        }
    }
}
