package network.mycelium.federation.provider.stream;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Function;
import network.mycelium.wire.Delimited;

/// Reads messages of other nodes.
public final class Frames {
    private Frames() {}

    /// @throws IOException also if the message is too long or malformed
    public static <T> T read(InputStream in, int limit, Function<byte[], T> parser) throws IOException {
        byte[] message = Delimited.read(in, limit);
        try {
            return parser.apply(message);
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid message: " + e.getMessage(), e);
        }
    }
}
