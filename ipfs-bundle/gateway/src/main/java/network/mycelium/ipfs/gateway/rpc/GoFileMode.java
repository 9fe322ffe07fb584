package network.mycelium.ipfs.gateway.rpc;

/// Converts between POSIX modes and Go's `FileMode`, which Kubo's command line sends and expects. Go has setuid, setgid
/// and sticky in other bits.
final class GoFileMode {
    private static final int[] POSIX = {04000, 02000, 01000};
    private static final int[] GO = {1 << 23, 1 << 22, 1 << 20};

    private GoFileMode() {}

    /// Also takes a POSIX mode, which other clients send.
    static int toPosix(long mode) {
        int posix = (int) mode & 07777;
        for (int i = 0; i < GO.length; i++) {
            posix |= (mode & GO[i]) == 0 ? 0 : POSIX[i];
        }
        return posix;
    }

    static long fromPosix(int mode) {
        long go = mode & 0777;
        for (int i = 0; i < GO.length; i++) {
            go |= (mode & POSIX[i]) == 0 ? 0 : GO[i];
        }
        return go;
    }
}
