package network.mycelium.federation.provider.move;

import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.stream.Bridges;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Sealing;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Receives the members that move to this network: as a bridge, and as the issuer of their tickets.
@Component(immediate = true)
public final class MoveEndpoints {
    private final AutoCloseable asBridge;
    private final AutoCloseable asIssuer;

    @Activate
    public MoveEndpoints(
            @Reference Bridges bridges,
            @Reference Host host,
            @Reference Envelopes envelopes,
            @Reference Sealing sealing,
            @Reference NetworkIdentity identity) {
        var redemption = new TicketRedemption(host, envelopes, sealing, identity);
        this.asBridge = bridges.handle(Operation.MIGRATE, redemption);
        this.asIssuer = host.handle(TicketRedemption.PROTOCOL, redemption.issuerHandler());
    }

    @Deactivate
    void deactivate() throws Exception {
        try (asBridge) {
            asIssuer.close();
        }
    }
}
