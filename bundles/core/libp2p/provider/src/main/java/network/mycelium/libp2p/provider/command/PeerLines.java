package network.mycelium.libp2p.provider.command;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.status.StatusLine;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Who this node is among peers, and how many it is connected to, for its status.
@Component(service = PeerLines.class, immediate = true)
public final class PeerLines {
    private static final int TOLD = 8;
    /// So many characters of a peer id tell members apart.
    private static final int END = 6;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Host host;

    @Activate
    public PeerLines(BundleContext context) {
        context.registerService(StatusLine.class, StatusLine.of("peer", () -> there().map(Host::id)), null);
        context.registerService(StatusLine.class, new Connections(), null);
    }

    /// How many there are. The network is told who is at the other end of some, so that it can be drawn.
    private final class Connections implements StatusLine {
        @Override
        public String name() {
            return "connections";
        }

        @Override
        public Object value() {
            return there().map(h -> h.connections().size());
        }

        @Override
        public String report() {
            return there().map(h -> told(
                            h.id(),
                            h.connections().stream().map(Connection::peer).toList()))
                    .orElse("");
        }
    }

    /// The ends of peer ids, of those that follow this node's own in their order: so each member tells of others.
    static String told(PeerId self, List<PeerId> connected) {
        String own = self.toString();
        return connected.stream()
                .map(PeerId::toString)
                .distinct()
                .sorted(Comparator.comparing((String id) -> id.compareTo(own) < 0)
                        .thenComparing(id -> id))
                .limit(TOLD)
                .map(id -> id.substring(Math.max(0, id.length() - END)))
                .collect(Collectors.joining(" "));
    }

    private Optional<Host> there() {
        return Optional.ofNullable(host);
    }
}
