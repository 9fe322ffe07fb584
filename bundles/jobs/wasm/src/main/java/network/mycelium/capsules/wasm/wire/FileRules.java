package network.mycelium.capsules.wasm.wire;

import java.util.Comparator;

/// The rules of `/in` and `/out` that the node and the worker share.
public final class FileRules {
    /// The unit in which files take memory, in bytes.
    public static final int BLOCK = 1024;
    /// The files and directories in `/out`.
    public static final int MAX_ENTRIES = 100_000;
    /// The bytes of a file name.
    public static final int MAX_NAME = 255;
    /// The bytes of a path.
    public static final int MAX_PATH = 1024;

    /// The order of directory listings: by code points, which is the order of UTF-8 bytes.
    public static final Comparator<String> ORDER = FileRules::compare;

    private FileRules() {}

    /// The memory that a file of this size takes: its blocks, and one for its entry. A directory has the size 0.
    public static long memory(long size) {
        return (1 + Math.ceilDiv(size, BLOCK)) * BLOCK;
    }

    private static int compare(String left, String right) {
        for (int i = 0; i < left.length() && i < right.length(); i++) {
            if (left.charAt(i) != right.charAt(i)) {
                return Integer.compare(left.codePointAt(i), right.codePointAt(i));
            }
        }
        return Integer.compare(left.length(), right.length());
    }
}
