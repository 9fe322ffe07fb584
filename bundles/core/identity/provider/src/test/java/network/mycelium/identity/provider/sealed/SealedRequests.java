package network.mycelium.identity.provider.sealed;

import java.io.IOException;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;

/// Asks for keys as who heeds no rules.
public final class SealedRequests {
    private SealedRequests() {}

    /// @return what the other side gave; nothing if it gave none
    public static byte[] ask(Host host, PeerId reader, String kind, String key, byte[] body) throws IOException {
        try (Stream stream = host.open(reader, ContentKeys.PROTOCOL)) {
            Delimited.write(stream, new KeyRequest(kind, key, body).toBytes());
            return KeyAnswer.parse(Delimited.read(stream.input(), 1 << 10)).sealed();
        }
    }
}
