package network.mycelium.federation.provider.bridge;

import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.ProvenAgreement;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.core.WireMessage;
import network.mycelium.wire.ProtoWriter;

/// One agreement on one bridge, as the members see it.
///
/// @param network the partner's ID
/// @param proven the partner's newest half
/// @param problem why it is not connected
/// @param services that the partner last listed
public record LinkStatus(
        String network, State state, Optional<ProvenAgreement> proven, String problem, List<ServiceListing> services) {
    /// Whether the bridge carries the agreement.
    public enum State {
        DISCONNECTED,
        CONNECTED,
        /// The partner has not approved the agreement, or has stopped it.
        REFUSED
    }

    byte[] toBytes() {
        var out = new ProtoWriter().text(1, network).varint(2, state.ordinal());
        proven.ifPresent(half -> out.bytes(3, half.toBytes()));
        return out.text(4, problem).bytes(5, ServiceListing.encodeAll(services)).toBytes();
    }

    static LinkStatus parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        return new LinkStatus(
                Names.network(in.text(1)),
                State.values()[(int) in.number(2, State.values().length - 1)],
                in.list(3, 1, ProvenAgreement::parse).stream().findFirst(),
                Names.printable(in.text(4)),
                ServiceListing.parseAll(in.bytes(5)));
    }
}
