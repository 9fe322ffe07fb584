package network.mycelium.mycorrhiza.provider.market;

import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Rendezvous;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.node.command.Access;

/// The live members that run the market and may take part, in the order in which they act as broker. Each node that
/// runs the market says so in a status line, which its membership report carries to all others.
record MarketMembers(List<MarketMember> order, boolean selfInMaintenance) {
    static final String STATUS_LINE = "market";
    static final String BROKER = "resource_broker";
    static final String MEMBER = "member";

    /// @param role this node's status line, which its own report may not have yet
    static MarketMembers read(
            Host host,
            NetworkIdentity identity,
            Director director,
            InstantSource clock,
            String role,
            boolean groupByInviter) {
        String self = host.id().toString();
        Map<String, String> roles = new HashMap<>();
        boolean maintenance = director.nodes().stream()
                .anyMatch(report -> report.peer().equals(self) && report.isInMaintenance(clock.instant()));
        for (Director.NodeReport report : director.liveNodesAnnouncing(STATUS_LINE)) {
            roles.put(report.peer(), report.status().get(STATUS_LINE));
        }
        roles.put(self, role);
        List<MarketMember> order = Rendezvous.order("market", roles.keySet()).stream()
                .sorted(Comparator.comparing(peer -> !roles.get(peer).equals(BROKER)))
                .flatMap(peer -> identity.member(PeerId.parse(peer)).stream())
                .filter(member -> member.hasAccess(member.isGuest() ? Access.RESTRICTED : Access.STANDARD))
                .sorted(Comparator.comparing(Member::isGuest))
                .map(member -> new MarketMember(
                        member.peer(),
                        member.name(),
                        groupByInviter ? member.issuer() : member.peer(),
                        member.isGuest()))
                .toList();
        return new MarketMembers(order, maintenance);
    }

    /// A member's name, or else the peer ID.
    static String name(NetworkIdentity identity, PeerId peer) {
        return identity.member(peer).map(Member::name).orElseGet(peer::toString);
    }

    List<MarketMember> others(PeerId self) {
        return order.stream().filter(member -> !member.peer().equals(self)).toList();
    }

    boolean contains(PeerId peer) {
        return order.stream().anyMatch(member -> member.peer().equals(peer));
    }
}
