package network.mycelium.identity.core.swim.message;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.wire.ProtoWriter;

/// Members that say that they do not hear another one any more.
///
/// @param place of whom they speak
/// @param version its last word: a newer one refutes this
/// @param confirmations who says so, by place, each with its signature over [#payload]
public record Suspicion(long place, Version version, Map<Long, byte[]> confirmations) {
    /// What the signatures are for.
    public static final String DOMAIN = "mycelium-suspect";

    /// More confirmations than that are never told: ten watchers, and as many others.
    static final int MAX = 20;

    public Suspicion {
        // In their order, which a copy by Map.copyOf would lose.
        confirmations = Collections.unmodifiableMap(new LinkedHashMap<>(confirmations));
    }

    public static byte[] payload(long place, Version version) {
        return new ProtoWriter()
                .bytes(1, ByteBuffer.allocate(Long.BYTES).putLong(place).array())
                .varint(2, version.run())
                .varint(3, version.incarnation())
                .toBytes();
    }
}
