package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.containers.provider.replicated.copy.MirrorCodec;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Serves this node's copies of replicated volumes to their writers, and to the other copies.
@Component(property = ProtocolHandler.PROTOCOL + "=" + MirrorCodec.PROTOCOL)
public final class CopyStreams implements ProtocolHandler {
    private final ReplicatedCopies copies;
    private final NetworkIdentity identity;
    private final Map<Stream, Thread> serving = new ConcurrentHashMap<>();
    private volatile boolean closed;

    @Activate
    public CopyStreams(@Reference ReplicatedCopies copies, @Reference NetworkIdentity identity) {
        this.copies = copies;
        this.identity = identity;
    }

    @Override
    public void handle(Stream stream) throws IOException {
        identity.require(stream.peer(), Access.STANDARD);
        serving.put(stream, Thread.currentThread());
        try {
            if (!closed) {
                new CopyServer(stream, copies::admit, new CopyResponder(copies)).serve();
            }
        } finally {
            serving.remove(stream);
        }
    }

    /// Waits until the copies are closed, which saves their stamps.
    @Deactivate
    public void deactivate() throws InterruptedException {
        closed = true;
        List<Thread> handlers = List.copyOf(serving.values());
        serving.keySet().forEach(Stream::reset);
        for (Thread handler : handlers) {
            handler.join(Duration.ofSeconds(3));
        }
    }
}
