package network.mycelium.containers.core;

/// The size and the copies of a replicated volume.
///
/// @param copies 0 for three, or one on each node if there are fewer nodes
/// @param minCopies with fewer in-sync copies, synced writes wait
public record Mirroring(int sizeGiB, int copies, int minCopies) {
    public static final Mirroring DEFAULT = new Mirroring(10, 0, 1);
    /// The stamps and checksums of a copy then take 16 MiB of memory.
    public static final int MAX_GIB = 1024;

    public static final int MAX_COPIES = 5;
    private static final int USUAL_COPIES = 3;

    public long bytes() {
        return (long) sizeGiB << 30;
    }

    /// How many copies it gets if there are enough nodes.
    public int wanted() {
        return copies == 0 ? USUAL_COPIES : copies;
    }

    /// With fewer in-sync copies the volume is degraded.
    ///
    /// @param nodes how many could store one
    public int expected(int nodes) {
        return copies == 0 ? Math.clamp(nodes, minCopies, USUAL_COPIES) : copies;
    }
}
