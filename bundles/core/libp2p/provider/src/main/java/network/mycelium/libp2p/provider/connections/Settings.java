package network.mycelium.libp2p.provider.connections;

import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.provider.channel.NoiseWire;
import network.mycelium.libp2p.provider.channel.TlsWire;
import network.mycelium.libp2p.provider.limits.Limits;
import network.mycelium.libp2p.provider.yamux.YamuxConfig;

/// What can be set of a swarm.
///
/// @param maxInbound connections that peers dialled; fewer than those of the system, so that own dials have room
/// @param maxOfAddress sockets that one address opened to this node, whatever came of them
/// @param maxOfLoopback the same for one address of this machine
/// @param maxOfProtocol streams of one protocol that peers opened, and as many that this node opened
/// @param lowWater connections that trimming leaves
/// @param highWater connections from which on trimming begins
/// @param handshake for encryption, admission or the choice of a protocol; it allows for a peer with little CPU time
/// @param dial after which a dial tries no further address
/// @param securities protocols that encrypt, best first
/// @param agent what identify tells
public record Settings(
        Limits system,
        Limits transients,
        Limits perPeer,
        int maxInbound,
        int maxOfAddress,
        int maxOfLoopback,
        int maxOfProtocol,
        YamuxConfig yamux,
        int lowWater,
        int highWater,
        Duration grace,
        Duration handshake,
        Duration dial,
        Duration heartbeat,
        Duration drain,
        List<String> securities,
        String agent) {
    public static final Settings DEFAULT = new Settings(
            new Limits(256, 8192, 128L << 20),
            new Limits(64, 256, 16L << 20),
            new Limits(8, 1024, 64L << 20),
            224,
            32,
            Integer.MAX_VALUE,
            4096,
            YamuxConfig.DEFAULT,
            96,
            192,
            Duration.ofSeconds(20),
            Duration.ofSeconds(30),
            Duration.ofSeconds(15),
            Duration.ofSeconds(15),
            Duration.ofSeconds(5),
            List.of(NoiseWire.PROTOCOL, TlsWire.PROTOCOL),
            "mycelium/0.1.0");

    private static final Duration PATH_TIMEOUT = Duration.ofSeconds(10);

    /// How long a keepalive or TCP's connect may be unanswered. Unlike a handshake, they cost the peer no CPU time.
    public Duration pathTimeout() {
        return handshake.compareTo(PATH_TIMEOUT) < 0 ? handshake : PATH_TIMEOUT;
    }

    /// As many may come in as there may be in all.
    public Settings with(Limits system, Limits perPeer, int lowWater, int highWater) {
        return new Settings(
                system,
                transients,
                perPeer,
                system.connections(),
                maxOfAddress,
                maxOfLoopback,
                maxOfProtocol,
                yamux,
                lowWater,
                highWater,
                grace,
                handshake,
                dial,
                heartbeat,
                drain,
                securities,
                agent);
    }
}
