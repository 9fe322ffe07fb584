package network.mycelium.federation.provider.bridge;

import static network.mycelium.support.protobuf.ProtoValues.constant;

import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.ProvenAgreement;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.core.proto.Wire;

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

    Wire.LinkStatus toWire() {
        var out = Wire.LinkStatus.newBuilder().setNetwork(network).setStateValue(state.ordinal());
        proven.ifPresent(half -> out.setProven(half.toWire()));
        return out.setProblem(problem)
                .setServices(ServiceListing.toWire(services))
                .build();
    }

    static LinkStatus from(Wire.LinkStatus in) {
        return new LinkStatus(
                Names.network(in.getNetwork()),
                constant("state", State.values(), in.getStateValue()),
                in.hasProven() ? Optional.of(ProvenAgreement.from(in.getProven())) : Optional.empty(),
                Names.printable(in.getProblem()),
                ServiceListing.from(in.getServices()));
    }
}
