package network.mycelium.identity.provider.presence;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.event.NodeEvent;
import network.mycelium.node.event.NodeEventListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Tells the node's listeners which members come and go, as events of kind `member`. There while there is a listener.
@Component
public final class MemberNews {
    private final NetworkIdentity identity;
    private final Presence presence;
    private Set<PeerId> alive;
    private AutoCloseable listening;

    @Reference(cardinality = ReferenceCardinality.AT_LEAST_ONE, policy = ReferencePolicy.DYNAMIC)
    volatile List<NodeEventListener> listeners;

    @Activate
    public MemberNews(@Reference NetworkIdentity identity, @Reference Presence presence) {
        this.identity = identity;
        this.presence = presence;
        this.alive = now();
    }

    @Activate
    void activate() {
        listening = presence.listen(this::look);
    }

    private Set<PeerId> now() {
        return presence.present().stream().map(Presence.Present::peer).collect(Collectors.toSet());
    }

    private synchronized void look() {
        Set<PeerId> before = alive;
        alive = now();
        alive.stream().filter(peer -> !before.contains(peer)).forEach(peer -> tell(peer, true));
        before.stream().filter(peer -> !alive.contains(peer)).forEach(peer -> tell(peer, false));
    }

    private void tell(PeerId peer, boolean isAlive) {
        String name = identity.member(peer).map(Member::name).orElse("");
        NodeEvent.now("member", Map.of("peer", peer, "name", name, "alive", isAlive))
                .tell(listeners);
    }

    @Deactivate
    void deactivate() throws Exception {
        listening.close();
    }
}
