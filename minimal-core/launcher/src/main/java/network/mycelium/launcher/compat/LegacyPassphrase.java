package network.mycelium.launcher.compat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.backup.BackupReader;

/// Earlier releases kept a byte order mark in a passphrase, and replaced each invalid byte with U+FFFD. Their backups
/// still open.
public final class LegacyPassphrase {
    private LegacyPassphrase() {}

    /// What an earlier release made of the first line of a passphrase file, if that opens the backup.
    public static Optional<char[]> opening(Path backup, byte[] line) throws IOException {
        String lenient = new String(line, StandardCharsets.UTF_8);
        if (lenient.chars().anyMatch(c -> c == 0 || c == '\uFEFF' || c == '\uFFFD')) {
            for (String earlier : readings(lenient, line)) {
                if (BackupReader.opens(backup, earlier.toCharArray())) {
                    return Optional.of(earlier.toCharArray());
                }
            }
        }
        return Optional.empty();
    }

    /// They ended the line at the first CR or LF byte. In UTF-16BE a zero byte precedes that.
    private static List<String> readings(String lenient, byte[] line) {
        String first = lenient.lines().findFirst().orElse("");
        boolean isBigEndian = line[0] == (byte) 0xFE;
        return isBigEndian ? List.of((first + '\0').strip(), first.strip()) : List.of(first.strip());
    }
}
