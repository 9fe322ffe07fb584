package network.mycelium.ipfs.provider;

import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.ipfs.exchange.providers.ProviderIndex;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Finds content among the members of this node's network, while it belongs to one: see [ProviderIndex].
@Component(property = "mycelium.network=optional")
public final class MemberIndex implements ContentRouting {
    private final ProviderIndex index;

    @Activate
    public MemberIndex(@Reference Host host, @Reference Presence presence, @Reference NetworkIdentity identity) {
        this.index = new ProviderIndex(host, presence, new PeerAccess(identity, Access.LIMITED));
    }

    @Activate
    void activate() {
        index.start();
    }

    @Override
    public void provide(Cid content) throws IOException {
        index.provide(content);
    }

    @Override
    public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) throws IOException {
        index.findProviders(content, found);
    }

    @Deactivate
    void deactivate() throws IOException {
        index.close();
    }
}
