package network.mycelium.libp2p.core.noise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The authenticated ciphers of the Noise specification (revision 34, sections 12.3 and 12.4). Thread-safe.
enum Aead {
    /// What every libp2p peer has.
    CHACHA_POLY("ChaCha20-Poly1305", "ChaCha20", -1),

    /// Up to seven times as fast if the CPU has AES instructions. No key may seal more than 2^56 bytes (section
    /// 14), which 2^40 messages could reach.
    AES_GCM("AES/GCM/NoPadding", "AES", 1L << 40);

    private final String algorithm;
    private final String keyAlgorithm;
    private final long end;

    /// Pooled per process, because a JDK cipher needs two kilobytes and is initialized for each message anyway.
    /// Sealing and opening have separate pools, because the JDK refuses to repeat a key and nonce, and both ends
    /// may be in one process.
    private final Deque<Cipher> sealing = new ConcurrentLinkedDeque<>();

    private final Deque<Cipher> opening = new ConcurrentLinkedDeque<>();

    Aead(String algorithm, String keyAlgorithm, long end) {
        this.algorithm = algorithm;
        this.keyAlgorithm = keyAlgorithm;
        this.end = end;
    }

    /// As the JDK names it.
    String algorithm() {
        return algorithm;
    }

    /// The first counter that is used with no key.
    long end() {
        return end;
    }

    SecretKeySpec key(byte[] key) {
        return new SecretKeySpec(key, keyAlgorithm);
    }

    /// Those that do nothing now.
    Deque<Cipher> idle(int mode) {
        return mode == Cipher.ENCRYPT_MODE ? sealing : opening;
    }

    AlgorithmParameterSpec nonce(long counter) {
        boolean aes = this == AES_GCM;
        byte[] nonce = new byte[12];
        for (int i = 0; i < 8; i++) {
            nonce[4 + i] = (byte) (counter >>> 8 * (aes ? 7 - i : i));
        }
        return aes ? new GCMParameterSpec(8 * CipherState.TAG, nonce) : new IvParameterSpec(nonce);
    }

    /// Whether the CPU has instructions for AES.
    static boolean isAesFast() {
        return Processor.HAS_AES;
    }

    private static final class Processor {
        private static final boolean HAS_AES = hasAes();

        private static boolean hasAes() {
            try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
                return lines.filter(line -> line.startsWith("flags") || line.startsWith("Features"))
                        .findFirst()
                        .filter(line -> Arrays.asList(line.split("\\s+")).contains("aes"))
                        .isPresent();
            } catch (IOException e) {
                // Not Linux. All CPUs that other current systems support have them.
                return true;
            }
        }
    }
}
