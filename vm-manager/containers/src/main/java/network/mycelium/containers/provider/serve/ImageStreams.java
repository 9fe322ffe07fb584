package network.mycelium.containers.provider.serve;

import java.io.IOException;
import java.time.Duration;
import network.mycelium.containers.images.members.ImageServer;
import network.mycelium.containers.images.members.Member;
import network.mycelium.containers.provider.Engine;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.node.command.Access;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Gives other members the images of this node.
@Component(property = ProtocolHandler.PROTOCOL + "=" + Member.PROTOCOL)
public final class ImageStreams implements ProtocolHandler {
    /// A member that asks for nothing, or takes nothing, for longer is not waited for.
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final ImageServer server;
    private final NetworkIdentity identity;

    @Activate
    public ImageStreams(@Reference Engine engine, @Reference NetworkIdentity identity) {
        this.identity = identity;
        this.server = new ImageServer(engine.images().store());
    }

    @Override
    public void handle(Stream stream) throws IOException {
        identity.require(stream.peer(), Access.STANDARD);
        stream.trafficClass(TrafficClass.BULK).timeout(SILENCE);
        server.serve(stream.input(), stream.output());
    }
}
