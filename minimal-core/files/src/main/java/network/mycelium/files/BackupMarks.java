package network.mycelium.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Files by which a directory says that it is in no backup, or only in a full one. Other programs that make backups
/// know them, too.
public final class BackupMarks {
    private static final String NEVER = ".nobackup";
    private static final String CACHE = "CACHEDIR.TAG";
    /// See <https://bford.info/cachedir/>.
    private static final byte[] SIGNATURE =
            "Signature: 8a477f597d28d172789f06886806bc55\n".getBytes(StandardCharsets.US_ASCII);

    private BackupMarks() {}

    /// Marks a directory whose content would be wrong when it came back: old votes, or what runs on this machine alone.
    public static void never(Path folder) throws IOException {
        mark(folder.resolve(NEVER), new byte[0]);
    }

    /// Marks a directory whose content other nodes have or that can be rebuilt.
    public static void cache(Path folder) throws IOException {
        mark(folder.resolve(CACHE), SIGNATURE);
    }

    private static void mark(Path file, byte[] content) throws IOException {
        if (!Files.exists(file)) {
            AtomicFiles.createFolders(file.getParent());
            AtomicFiles.write(file, content);
        }
    }

    /// Whether a directory belongs into a backup.
    ///
    /// @param full whether caches do
    public static boolean allow(Path folder, boolean full) {
        return !Files.exists(folder.resolve(NEVER)) && (full || !Files.exists(folder.resolve(CACHE)));
    }
}
