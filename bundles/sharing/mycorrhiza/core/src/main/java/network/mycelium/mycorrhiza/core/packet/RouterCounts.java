package network.mycelium.mycorrhiza.core.packet;

import java.util.Map;

/// The counters of a [PacketRouter] since its start, and its present load.
///
/// @param received frames and broadcasts by their outcome
/// @param dropped frames that met a full queue, expired in a queue or had no route
/// @param pending packets that wait for acknowledgements
/// @param remembered packet IDs in the replay guard
public record RouterCounts(
        Map<Reception, Long> received,
        long sentFrames,
        long sentBytes,
        long dropped,
        long queuedBytes,
        int pending,
        int remembered) {}
