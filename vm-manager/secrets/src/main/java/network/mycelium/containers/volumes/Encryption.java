package network.mycelium.containers.volumes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.secrets.Tool;

/// Encrypts a directory with the kernel's fscrypt. Keys reach the kernel through the input of `xfs_io`, which is in
/// Debian's package xfsprogs and also works on ext4. They cannot be read back.
public final class Encryption {
    private static final Pattern IDENTIFIER = Pattern.compile("identifier ([0-9a-f]{32})");

    private Encryption() {}

    /// Why volumes cannot be encrypted on this machine; empty if they can. Makes a volume of 16 MiB and encrypts it.
    ///
    /// @param folder for the trial; nothing stays in it
    public static String problem(Path folder) {
        var trial = new VolumeStore(folder, 0);
        String name = "trial-" + ProcessHandle.current().pid();
        try {
            try {
                trial.open(name, Optional.of(new byte[64]));
                trial.close(name);
            } finally {
                trial.remove(name);
            }
            return "";
        } catch (IOException e) {
            return "volumes cannot be encrypted here (this requires Linux with CONFIG_FS_ENCRYPTION, loop"
                    + " devices and the package xfsprogs): " + e.getMessage();
        }
    }

    /// Gives the kernel the key of a volume, and encrypts a new one.
    ///
    /// @param mounted the file system
    /// @param data the directory in it that is encrypted; made if it is not there
    /// @param known what identifies the key; empty for a new volume
    static void unlock(Path mounted, Path data, byte[] key, Path known) throws IOException {
        String answer = Tool.run(List.of("xfs_io", "-c", "add_enckey", mounted.toString()), key);
        Matcher found = IDENTIFIER.matcher(answer);
        if (!found.find()) {
            throw new IOException("The kernel rejected the key for %s: %s".formatted(mounted, answer));
        }
        String identifier = found.group(1);
        String before = Files.readString(known);
        if (before.isEmpty()) {
            Files.createDirectories(data);
            // It says what is wrong, and ends well nevertheless.
            String said = Tool.run(List.of("xfs_io", "-c", "set_encpolicy -v 2 " + identifier, data.toString()));
            if (!said.isEmpty()) {
                throw new IOException("%s cannot be encrypted: %s".formatted(data, said));
            }
            Files.writeString(known, identifier);
        } else if (!before.equals(identifier)) {
            remove(mounted, identifier);
            throw new IOException("%s was encrypted under another key, which was replaced since"
                    .formatted(mounted.getParent().getFileName()));
        }
    }

    static void lock(Path mounted, Path known) throws IOException {
        remove(mounted, Files.readString(known));
    }

    private static void remove(Path mounted, String identifier) throws IOException {
        if (!identifier.isEmpty()) {
            Tool.run(List.of("xfs_io", "-c", "rm_enckey " + identifier, mounted.toString()));
        }
    }
}
