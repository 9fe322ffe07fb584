package network.mycelium.ipfs.swarm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.NameRecord;
import network.mycelium.ipfs.dht.ValueValidator;
import network.mycelium.libp2p.PeerId;

/// Accepts the two kinds of values of the IPFS DHT: unexpired IPNS records, and public keys.
record RecordValidator(ContentSharing sharing) implements ValueValidator {
    private static final String NAMES = "/ipns/";
    private static final String KEYS = "/pk/";

    static byte[] keyOf(PeerId name) {
        byte[] id = name.bytes();
        return ByteBuffer.allocate(NAMES.length() + id.length)
                .put(NAMES.getBytes(UTF_8))
                .put(id)
                .array();
    }

    @Override
    public Optional<Version> validate(byte[] key, byte[] value) {
        try {
            Optional<PeerId> name = after(NAMES, key);
            if (name.isPresent()) {
                NameRecord record = sharing.verify(name.get(), value);
                return Optional.of(new Version(record.sequence(), record.expires()))
                        .filter(version -> version.expires().isAfter(Instant.now()));
            }
            return after(KEYS, key).filter(PeerId.ofPublicKey(value)::equals).map(_ -> new Version(0, Instant.MAX));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<PeerId> after(String namespace, byte[] key) {
        byte[] prefix = namespace.getBytes(UTF_8);
        return Arrays.mismatch(prefix, key) == prefix.length
                ? Optional.of(PeerId.parse(Arrays.copyOfRange(key, prefix.length, key.length)))
                : Optional.empty();
    }
}
