package network.mycelium.containers.provider.serve;

import java.io.IOException;
import network.mycelium.containers.images.members.ImageBlobs;
import network.mycelium.containers.provider.Engine;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Serves the blobs of this node's images, to the same members as [ImageStreams].
@Component(property = ProtocolHandler.PROTOCOL + "=" + ImageBlobs.ID)
public final class ImageBlobStreams implements ProtocolHandler {
    private final ProtocolHandler server;
    private final NetworkIdentity identity;

    @Activate
    public ImageBlobStreams(@Reference Engine engine, @Reference NetworkIdentity identity) {
        this.identity = identity;
        this.server = ImageBlobs.server(engine.images().store());
    }

    @Override
    public void handle(Stream stream) throws IOException {
        identity.require(stream.peer(), Access.STANDARD);
        server.handle(stream);
    }
}
