package network.mycelium.ipfs.core;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.Xof;
import org.bouncycastle.crypto.digests.Blake2bDigest;
import org.bouncycastle.crypto.digests.Blake2sDigest;
import org.bouncycastle.crypto.digests.Blake3Digest;
import org.bouncycastle.crypto.digests.KeccakDigest;
import org.bouncycastle.crypto.digests.SHAKEDigest;

/// The hash functions that may name a block: all that Kubo accepts. Thread-safe.
public final class Hashes {
    /// As a length: the usual one of the function.
    public static final int DEFAULT_LENGTH = Integer.MAX_VALUE;

    /// The shortest digest that is safe, in bytes.
    public static final int MIN_LENGTH = 20;

    private interface Function {
        /// Returns the whole digest, or `length` bytes if the function has an output of any length.
        byte[] apply(byte[] data, int length);
    }

    private static final Map<Long, Function> FUNCTIONS = new HashMap<>();
    private static final Map<String, Long> CODES = new HashMap<>();

    static {
        Stream.of(
                        Multicodec.IDENTITY,
                        Multicodec.SHA1,
                        Multicodec.SHA2_256,
                        Multicodec.SHA2_384,
                        Multicodec.SHA2_512,
                        Multicodec.SHA3_224,
                        Multicodec.SHA3_256,
                        Multicodec.SHA3_384,
                        Multicodec.SHA3_512)
                .forEach(jdk -> add(
                        jdk.label(),
                        jdk.code(),
                        (data, length) -> Multihash.digest(jdk, data, length).digest()));
        add("dbl-sha2-256", 0x56, (data, length) -> sha256(sha256(data)));
        add("shake-256", 0x19, library(() -> new SHAKEDigest(256)));
        add("keccak-224", 0x1a, library(() -> new KeccakDigest(224)));
        add("keccak-256", 0x1b, library(() -> new KeccakDigest(256)));
        add("keccak-384", 0x1c, library(() -> new KeccakDigest(384)));
        add("keccak-512", 0x1d, library(() -> new KeccakDigest(512)));
        add("blake3", 0x1e, library(() -> new Blake3Digest(256)));
        for (int bytes = MIN_LENGTH; bytes <= 64; bytes++) {
            int bits = Byte.SIZE * bytes;
            add("blake2b-" + bits, 0xb200L + bytes, library(() -> new Blake2bDigest(bits)));
            if (bytes <= 32) {
                add("blake2s-" + bits, 0xb240L + bytes, library(() -> new Blake2sDigest(bits)));
            }
        }
    }

    private Hashes() {}

    private static void add(String name, long code, Function function) {
        FUNCTIONS.put(code, function);
        CODES.put(name, code);
    }

    private static byte[] sha256(byte[] data) {
        return Multihash.digest(Multicodec.SHA2_256, data).digest();
    }

    private static Function library(Supplier<Digest> factory) {
        return (data, length) -> {
            Digest digest = factory.get();
            digest.update(data, 0, data.length);
            if (digest instanceof Xof extendable && length <= Multihash.MAX_DIGEST) {
                byte[] out = new byte[length];
                extendable.doFinal(out, 0, length);
                return out;
            }
            byte[] out = new byte[digest.getDigestSize()];
            digest.doFinal(out, 0);
            return out;
        };
    }

    /// Whether a block with this multihash code can be verified.
    public static boolean isKnown(long code) {
        return FUNCTIONS.containsKey(code);
    }

    /// The code of a function by its name in the multicodec table, such as `blake2b-256`.
    public static OptionalLong code(String name) {
        return CODES.containsKey(name) ? OptionalLong.of(CODES.get(name)) : OptionalLong.empty();
    }

    /// Hashes data.
    ///
    /// @param length of the digest in bytes, or [#DEFAULT_LENGTH]
    /// @throws IllegalArgumentException unless [#isKnown]
    public static Multihash digest(long code, byte[] data, int length) {
        if (!isKnown(code)) {
            throw new IllegalArgumentException("Unknown hash code %#x".formatted(code));
        }
        byte[] whole = FUNCTIONS.get(code).apply(data, length);
        return new Multihash(code, length < whole.length ? Arrays.copyOf(whole, length) : whole);
    }
}
