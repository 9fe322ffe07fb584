package network.mycelium.repository.delta.vcdiff;

import java.nio.ByteBuffer;

/// Finds where bytes of a target occur in a source. It takes at most 8 MB: in a large source, it indexes only
/// every n-th position.
final class SourceIndex {
    /// The shortest match that it finds.
    static final int KEY = 12;

    private static final int MAX_SLOTS = 1 << 20;
    private static final int MAX_CANDIDATES = 24;

    /// @param address in the source
    record Match(int address, int length) {
        static final Match NONE = new Match(0, 0);
    }

    private final ByteBuffer source;
    private final int stride;
    private final int shift;
    /// One more than the last slot with each hash, and than the slot with the same hash before each slot.
    private final int[] heads;

    private final int[] earlier;

    SourceIndex(ByteBuffer source) {
        this.source = source;
        int positions = Math.max(0, source.limit() - KEY + 1);
        stride = Math.max(1, Math.ceilDiv(positions, MAX_SLOTS));
        earlier = new int[Math.ceilDiv(positions, stride)];
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, earlier.length - 1));
        shift = Long.SIZE - bits;
        heads = new int[1 << bits];
        for (int slot = 0; slot < earlier.length; slot++) {
            int hash = hash(source, slot * stride);
            earlier[slot] = heads[hash];
            heads[hash] = slot + 1;
        }
    }

    private int hash(ByteBuffer bytes, int at) {
        long mixed = bytes.getLong(at) * 0x9e37_79b9_7f4a_7c15L + bytes.getInt(at + Long.BYTES);
        return (int) ((mixed ^ mixed >>> 32) * 0xc2b2_ae3d_27d4_eb4fL >>> shift);
    }

    /// The longest match of `target` from `at` on that it knows.
    Match longest(ByteBuffer target, int at) {
        Match best = Match.NONE;
        int next = target.limit() - at < KEY ? 0 : heads[hash(target, at)];
        for (int tried = 0; next > 0 && tried < MAX_CANDIDATES; tried++, next = earlier[next - 1]) {
            Match match = at((next - 1) * stride, target, at);
            if (match.length() >= KEY && match.length() > best.length()) {
                best = match;
            }
        }
        return best;
    }

    /// The match of `target` from `at` on with the source at an address, which may lie outside the source.
    Match at(int address, ByteBuffer target, int at) {
        if (address < 0 || address >= source.limit() || source.get(address) != target.get(at)) {
            return Match.NONE;
        }
        int most = Math.min(source.limit() - address, target.limit() - at);
        int length = source.slice(address, most).mismatch(target.slice(at, most));
        return new Match(address, length < 0 ? most : length);
    }
}
