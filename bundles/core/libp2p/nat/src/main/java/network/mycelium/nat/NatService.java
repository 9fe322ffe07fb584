package network.mycelium.nat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.identity.JoinRelay;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerRouting;
import network.mycelium.nat.peer.Members;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Runs the [NatNode] on the node's own host. As a router of peers, it supplies the relay addresses of members.
@Component(
        immediate = true,
        service = {NatService.class, JoinRelay.class, PeerRouting.class},
        property = "provider=nat",
        configurationPid = NatConfig.PID)
@Designate(ocd = NatConfig.class)
public final class NatService implements JoinRelay, PeerRouting, Members {
    private final NetworkIdentity identity;
    private final NatNode node;
    /// Only while the node is in a network.
    private volatile Presence presence;

    private AutoCloseable listening = () -> {};

    @Activate
    public NatService(
            @Reference Host host,
            @Reference AddressManager addresses,
            @Reference Envelopes envelopes,
            @Reference HostFactory hosts,
            @Reference NetworkIdentity identity,
            NatConfig config) {
        this.identity = identity;
        this.node = new NatNode(host, addresses, envelopes, hosts, this, NatSettings.of(config));
    }

    @Modified
    void configure(NatConfig config) {
        node.configure(NatSettings.of(config));
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void setPresence(Presence service) {
        presence = service;
        listening = service.listen(node::membersChanged);
        node.membersChanged();
    }

    void unsetPresence(Presence service) throws Exception {
        if (presence == service) {
            presence = null;
            listening.close();
            node.membersChanged();
        }
    }

    NatNode node() {
        return node;
    }

    @Override
    public Connection connect(PeerId issuer, List<Multiaddr> addresses, byte[] pass) throws IOException {
        return node.joins().connect(issuer, addresses, pass);
    }

    @Override
    public List<Multiaddr> findPeer(PeerId peer) {
        return alive().getOrDefault(peer, List.of());
    }

    @Override
    public Optional<String> networkId() {
        return identity.network().map(Network::id);
    }

    @Override
    public Map<PeerId, String> names() {
        return identity.members().stream()
                .filter(member -> !member.revoked())
                .collect(Collectors.toMap(Member::peer, Member::name));
    }

    @Override
    public Map<PeerId, List<Multiaddr>> alive() {
        Presence all = presence;
        return all == null
                ? Map.of()
                : all.present().stream().collect(Collectors.toMap(Presence.Present::peer, Presence.Present::addresses));
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        node.close();
    }
}
