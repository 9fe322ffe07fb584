package network.mycelium.spores.provider.seed;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.SeedSpores.Whereabouts;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The neighbourhood, as the node's other bundles know it.
@Component(service = Neighbourhood.class)
public final class NetworkNeighbourhood implements Neighbourhood {
    private static final Logger LOG = System.getLogger(NetworkNeighbourhood.class.getName());
    private static final String CLIENT = "hypha";

    private final Host host;
    private final NetworkIdentity identity;
    private final Presence presence;
    private final Director director;

    @Activate
    public NetworkNeighbourhood(
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference Presence presence,
            @Reference Director director) {
        this.host = host;
        this.identity = identity;
        this.presence = presence;
        this.director = director;
    }

    @Override
    public PeerId self() {
        return host.id();
    }

    @Override
    public boolean isMember(PeerId peer) {
        return identity.member(peer).filter(member -> !member.revoked()).isPresent();
    }

    @Override
    public String name(PeerId peer) {
        return identity.member(peer).map(Member::name).orElseGet(peer::toString);
    }

    @Override
    public void seek(Whereabouts member) {
        Thread.ofVirtual().name("seed " + member.peer().brief()).start(() -> {
            try {
                host.connect(member.peer(), member.addresses());
            } catch (IOException e) {
                LOG.log(
                        Level.DEBUG,
                        "{0} is unreachable at its address in the seed spore: {1}",
                        member.peer(),
                        e.getMessage());
            }
        });
    }

    @Override
    public List<Backbone.Node> heard() {
        Map<String, NodeReport> reports =
                director.nodes().stream().collect(Collectors.toMap(NodeReport::peer, Function.identity()));
        return presence.present().stream()
                .map(member -> {
                    NodeReport report = reports.get(member.peer().toString());
                    return new Backbone.Node(
                            member.peer(),
                            member.peer().equals(host.id()) ? host.addresses() : member.addresses(),
                            report == null
                                    ? Weight.NONE
                                    : Weight.parse(report.status().get(Weight.NAME)),
                            report != null && report.roles().contains(CLIENT));
                })
                .toList();
    }
}
