package network.mycelium.ipfs.replication.list;

/// What a node has for replicas, in coarse steps, so that it need not tell every change.
///
/// @param free bytes
/// @param full percent that are taken
/// @param load CPU load in percent
/// @param closing whether it is about to stop
public record Space(long free, int full, int load, boolean closing) {
    private static final int FULL_STEP = 5;
    private static final int LOAD_STEP = 25;

    /// @param load from 0 to 1
    public static Space of(long quota, long taken, double load) {
        long free = Math.max(0, quota - taken);
        return new Space(
                Long.highestOneBit(free),
                quota == 0 ? 100 : (int) Math.min(100, taken * 100 / quota) / FULL_STEP * FULL_STEP,
                (int) (Math.clamp(load, 0, 1) * 100) / LOAD_STEP * LOAD_STEP,
                false);
    }

    public Space close() {
        return new Space(free, full, load, true);
    }
}
