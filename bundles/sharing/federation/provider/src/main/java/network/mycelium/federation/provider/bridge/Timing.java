package network.mycelium.federation.provider.bridge;

import java.time.Duration;

/// The times of a bridge.
///
/// @param heartbeat between pings, and between a bridge's checks
/// @param stale silence after which a session gets new streams only if no other is left
/// @param dead silence after which a session is closed; also the limit of a handshake
/// @param acknowledgement the wait for a bridge's reply while another bridge is left to try
/// @param cutOff how long a bridge serves without contact to its network, after 3 s of silence
/// @param settle how long contact lasts before it serves again, so that missed statements arrive first
public record Timing(
        Duration heartbeat, Duration stale, Duration dead, Duration acknowledgement, Duration cutOff, Duration settle) {
    /// Contact ends after 3 s of silence, and a check takes up to 1 s, so a bridge stops within 30 s.
    public static final Timing DEFAULT = new Timing(
            Duration.ofSeconds(1),
            Duration.ofMillis(2_500),
            Duration.ofSeconds(30),
            Duration.ofSeconds(2),
            Duration.ofSeconds(26),
            Duration.ofSeconds(2));
}
