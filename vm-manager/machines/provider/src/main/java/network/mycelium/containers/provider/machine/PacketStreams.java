package network.mycelium.containers.provider.machine;

import java.io.IOException;
import network.mycelium.containers.machines.link.Overlay;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Packets of virtual machines that come from other nodes.
@Component(property = ProtocolHandler.PROTOCOL + "=" + Overlay.PROTOCOL)
public final class PacketStreams implements ProtocolHandler {
    private final MachineNetwork network;
    private final NetworkIdentity identity;

    @Activate
    public PacketStreams(@Reference MachineNetwork network, @Reference NetworkIdentity identity) {
        this.identity = identity;
        this.network = network;
    }

    @Override
    public void handle(Stream stream) throws IOException {
        identity.require(stream.peer(), Access.LIMITED);
        // It stays open, and nothing is lost when it ends.
        stream.idle(true);
        network.receive(stream.input());
    }
}
