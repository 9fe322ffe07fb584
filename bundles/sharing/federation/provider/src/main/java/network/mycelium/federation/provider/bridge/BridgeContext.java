package network.mycelium.federation.provider.bridge;

import java.util.Map;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.agreement.NodeServices;
import network.mycelium.federation.provider.agreement.PartnerStore;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.libp2p.Host;

/// What the parts of a bridge share.
///
/// @param host the separate one, which other networks connect to
/// @param changed requests another [Bridge#update]
public record BridgeContext(
        NodeServices node,
        Host host,
        PartnerStore store,
        Map<Operation, OperationHandler> handlers,
        BridgeMetrics metrics,
        Timing timing,
        Runnable changed) {}
