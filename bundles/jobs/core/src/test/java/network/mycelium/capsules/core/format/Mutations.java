package network.mycelium.capsules.core.format;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;

/// Damages encoded data at random.
public final class Mutations {
    private Mutations() {}

    /// Returns bytes that differ from the original: by a bit, a byte, a cut, a gap, an insertion or a copied run.
    public static byte[] of(byte[] original, Random random) {
        byte[] mutant = original.clone();
        while (Arrays.equals(mutant, original)) {
            int at = random.nextInt(original.length);
            int length = 1 + random.nextInt(Math.min(16, original.length - at));
            byte[] noise = new byte[length];
            random.nextBytes(noise);
            switch (random.nextInt(6)) {
                case 0 -> mutant[at] = (byte) (mutant[at] ^ (1 << random.nextInt(8)));
                case 1 -> mutant[at] = noise[0];
                case 2 -> mutant = Arrays.copyOf(original, at);
                case 3 -> mutant = splice(original, at, length, new byte[0]);
                case 4 -> mutant = splice(original, at + 1, 0, noise);
                default -> System.arraycopy(original, random.nextInt(original.length - length + 1), mutant, at, length);
            }
        }
        return mutant;
    }

    private static byte[] splice(byte[] bytes, int at, int removed, byte[] inserted) {
        return ByteBuffer.allocate(bytes.length - removed + inserted.length)
                .put(bytes, 0, at)
                .put(inserted)
                .put(bytes, at + removed, bytes.length - at - removed)
                .array();
    }
}
