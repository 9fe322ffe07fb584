package network.mycelium.kubernetes.core.workload.status;

import java.util.Map;
import java.util.Set;
/// A member of the network.
///
/// @param peer its peer ID
/// @param address an IP address of its host; empty if none is known

public record NativeNode(
        String peer,
        String name,
        boolean alive,
        boolean inMaintenance,
        String address,
        Set<String> roles,
        Map<String, String> labels) {}
