package network.mycelium.federation.provider.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.core.Parsers;
import network.mycelium.federation.core.proto.Wire;
import network.mycelium.federation.core.proto.Wire.MoveResponse.Status;
import network.mycelium.federation.provider.move.MoveJournal.Request;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.Bridges;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.TicketInfo;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Sealing;
import network.mycelium.node.command.Access;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;

/// Takes a ticket from a member of one network through the bridges to its issuer in another. The member signs the
/// request and encrypts it for the issuer, so no bridge can read the ticket or use it for another key. Thread-safe.
record TicketRedemption(Host host, Envelopes envelopes, Sealing sealing, NetworkIdentity identity)
        implements OperationHandler {
    static final String PROTOCOL = "/mycelium/federation/move/1";
    private static final String DOMAIN = "mycelium-move";
    private static final byte[] NONE = {};
    private static final int MAX_MESSAGE = 12 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final MessageCodec<byte[]> BYTES =
            new MessageCodec<>(MAX_MESSAGE, Function.identity(), Function.identity());

    private static RequestResponse<byte[], byte[]> issuers() {
        return new RequestResponse<>(PROTOCOL, TIMEOUT, BYTES, BYTES);
    }

    /// On the member that moves.
    ///
    /// @throws RefusedException if an agreement or the issuer refuses
    void request(Bridges bridges, TicketInfo ticket, Request request, boolean dryRun) throws IOException {
        byte[] content = Wire.MoveRequest.newBuilder()
                .setTicket(request.ticket())
                .setName(request.name())
                .setDryRun(dryRun)
                .build()
                .toByteArray();
        byte[] encrypted = sealing.seal(ticket.issuer(), DOMAIN, NONE, envelopes.seal(DOMAIN, NONE, content));
        byte[] issuer = ticket.issuer().toString().getBytes(UTF_8);
        try (BridgeStream stream = bridges.open(ticket.network(), Operation.MIGRATE, issuer)) {
            stream.timeout(TIMEOUT.multipliedBy(2));
            stream.send(encrypted);
            Wire.MoveResponse response = Parsers.MOVE_RESPONSE.parse(stream.receive(MAX_MESSAGE));
            String reason = Names.printable(response.getReason());
            switch (response.getStatus()) {
                case STATUS_ADMITTED -> {}
                case STATUS_REFUSED -> throw new RefusedException("The ticket is refused: %s.".formatted(reason));
                default -> throw new IOException("The ticket cannot be redeemed now: %s.".formatted(reason));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("The other network sent an invalid response: " + e.getMessage(), e);
        }
    }

    /// The level is all that a bridge requires. The ticket is the issuer's to judge.
    @Override
    public Optional<String> refusal(Grant grant, byte[] request) {
        boolean isOperator = identity.hasAccess(issuer(request), Access.FULL);
        return isOperator ? Optional.empty() : Optional.of("The ticket's issuer is not an operator of that network.");
    }

    private static PeerId issuer(byte[] request) {
        return PeerId.parse(new String(request, UTF_8));
    }

    /// On a bridge of the issuer's network.
    @Override
    public void serve(Grant grant, byte[] request, BridgeStream stream) throws IOException {
        stream.timeout(TIMEOUT);
        stream.send(forward(issuer(request), stream.receive(MAX_MESSAGE)));
    }

    private byte[] forward(PeerId issuer, byte[] encrypted) {
        try {
            return issuer.equals(host.id()) ? redeem(encrypted) : issuers().call(host, issuer, encrypted);
        } catch (IOException e) {
            // The cause may name addresses of this network.
            System.getLogger(TicketRedemption.class.getName())
                    .log(System.Logger.Level.INFO, "a ticket did not reach {0}: {1}", issuer, e.getMessage());
            return response(
                    Status.STATUS_UNAVAILABLE, "its issuer is unreachable, or does not run the component federation");
        }
    }

    /// On the issuer. A request is as good as its ticket, whichever member forwards it.
    ProtocolHandler issuerHandler() {
        var server = issuers().server((bridge, encrypted) -> redeem(encrypted)).limitStreamsPerPeer(8);
        return stream -> {
            identity.require(stream.peer(), Access.LIMITED);
            server.handle(stream);
        };
    }

    private byte[] redeem(byte[] encrypted) {
        try {
            Envelopes.Opened signed = envelopes.open(DOMAIN, sealing.open(DOMAIN, NONE, encrypted));
            Wire.MoveRequest request = Parsers.MOVE_REQUEST.parse(signed.payload());
            identity.redeem(request.getTicket(), signed.signer(), request.getName(), request.getDryRun());
            return response(Status.STATUS_ADMITTED, "");
        } catch (IllegalArgumentException e) {
            return response(Status.STATUS_REFUSED, "the request is damaged or forged");
        } catch (IdentityException e) {
            boolean isFinal = e.kind() == IdentityException.Kind.DENIED || e.kind() == IdentityException.Kind.INVALID;
            return response(
                    isFinal ? Status.STATUS_REFUSED : Status.STATUS_UNAVAILABLE,
                    e.getMessage().replaceFirst("\\.$", ""));
        }
    }

    private static byte[] response(Status status, String reason) {
        return Wire.MoveResponse.newBuilder()
                .setStatus(status)
                .setReason(reason)
                .build()
                .toByteArray();
    }
}
