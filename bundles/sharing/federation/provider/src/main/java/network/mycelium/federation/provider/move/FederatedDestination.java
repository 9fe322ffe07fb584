package network.mycelium.federation.provider.move;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.move.MoveJournal.Request;
import network.mycelium.federation.provider.stream.Bridges;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.TicketInfo;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.SeparateHost;

/// The network of a ticket, reached through an agreement of the level `migration`.
///
/// @param bridges empty until the node has loaded its network
record FederatedDestination(
        NetworkIdentity identity, Supplier<Optional<Bridges>> bridges, HostFactory hosts, TicketRedemption redemption)
        implements MoveSteps.Destination {
    private static final String CIRCUIT = "/p2p-circuit";

    @Override
    public void redeem(Request request, boolean dryRun) throws IOException {
        TicketInfo ticket = read(request.ticket());
        Bridges through = bridges.get().orElseThrow(() -> new IOException("This node has not loaded its network."));
        grant(through, ticket);
        requireReachable(ticket);
        redemption.request(through, ticket, request, dryRun);
    }

    /// This network's name for the network of a ticket.
    String name(String ticket) throws IOException {
        TicketInfo read = read(ticket);
        return grant(NetworkIdentity.needed(bridges.get().orElse(null)), read).name();
    }

    private TicketInfo read(String text) throws RefusedException {
        try {
            return identity.readTicket(text);
        } catch (IdentityException e) {
            throw (RefusedException) new RefusedException(e.getMessage()).initCause(e);
        }
    }

    private Grant grant(Bridges through, TicketInfo ticket) throws IOException {
        if (identity.network().filter(own -> own.id().equals(ticket.network())).isPresent()) {
            throw new RefusedException("The ticket is for this node's own network.");
        }
        // Not a refusal: after a start, the agreements are known only when a bridge has reported them.
        Grant grant = through.grants().stream()
                .filter(each -> each.network().equals(ticket.network()))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "No agreement with the ticket's network %s is in effect. A move requires one of the level migration; see `federation list`."
                                .formatted(ticket.network())));
        if (!grant.allows(Operation.MIGRATE)) {
            throw new RefusedException(
                    "The agreement with %s has the level %s. A move requires the level migration on both sides."
                            .formatted(grant.name(), grant.level().text()));
        }
        return grant;
    }

    /// The node joins without a bridge, so it must reach the issuer or one of its relays. The node's own host would
    /// refuse them as strangers.
    private void requireReachable(TicketInfo ticket) throws IOException {
        Map<PeerId, List<Multiaddr>> entries = new LinkedHashMap<>();
        for (Multiaddr address : ticket.addresses()) {
            String text = address.toString();
            Multiaddr first = address.isRelayed() ? Multiaddr.parse(text.substring(0, text.indexOf(CIRCUIT))) : address;
            entries.computeIfAbsent(first.peer().orElse(ticket.issuer()), peer -> new ArrayList<>())
                    .add(first.withoutPeer());
        }
        // A separate host has no other transport, so only the join can try such an address.
        if (entries.values().stream().flatMap(List::stream).anyMatch(address -> !address.isTcp())) {
            return;
        }
        String failure = "the ticket has no address";
        try (SeparateHost stranger = hosts.createTemporary(HostFactory.Limits.DEFAULT)) {
            for (var entry : entries.entrySet()) {
                try {
                    stranger.host().connect(entry.getKey(), entry.getValue()).close();
                    return;
                } catch (IOException e) {
                    failure = e.getMessage();
                }
            }
        }
        throw new IOException("The ticket's issuer is unreachable from this node: %s.".formatted(failure));
    }
}
