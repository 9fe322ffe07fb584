package network.mycelium.identity.provider.command;

import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.status.StatusLine;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Which network this node belongs to, for its status.
@Component
public final class NetworkLine implements StatusLine {
    private final NetworkIdentity identity;

    @Activate
    public NetworkLine(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public String name() {
        return "network";
    }

    @Override
    public Object value() {
        return identity.network().map(Network::name);
    }
}
