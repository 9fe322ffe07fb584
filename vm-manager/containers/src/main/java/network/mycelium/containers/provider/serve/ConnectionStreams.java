package network.mycelium.containers.provider.serve;

import java.io.IOException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Connections of other nodes' clients to replicas on this one.
@Component(property = ProtocolHandler.PROTOCOL + "=" + NodeDialer.PROTOCOL)
public final class ConnectionStreams implements ProtocolHandler {
    private final Services services;
    private final NetworkIdentity identity;

    @Activate
    public ConnectionStreams(@Reference Services services, @Reference NetworkIdentity identity) {
        this.identity = identity;
        this.services = services;
    }

    @Override
    public void handle(Stream stream) throws IOException {
        identity.require(stream.peer(), Access.LIMITED);
        services.take(stream);
    }
}
