package network.mycelium.kubernetes.core.workload.status;

import java.util.Map;
import java.util.Set;
/// A member of the network.
///
/// @param peer its peer ID
/// @param address an IP address of its host; empty if none is known
/// @param architecture such as `arm64`; empty if it is unknown

public record NativeNode(
        String peer,
        String name,
        boolean alive,
        boolean inMaintenance,
        String address,
        Set<String> roles,
        Map<String, String> labels,
        String architecture) {}
