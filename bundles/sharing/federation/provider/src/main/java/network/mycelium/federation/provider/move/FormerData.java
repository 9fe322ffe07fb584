package network.mycelium.federation.provider.move;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;

/// Has the launcher set aside all that the node stored, except what belongs to the node rather than to its network.
record FormerData(Path home) {
    private static final List<String> FOLDERS = List.of("state", "data", "cache");

    /// `network` has only the audit log by then. `bft-votes` and `restored` keep a validator that returns from voting
    /// twice.
    private static final List<String> KEPT = List.of(
            "state/node.key*",
            "state/ssh-host.key",
            "state/ports",
            "state/core*",
            "state/format-*",
            "state/bft-votes",
            "state/restored",
            "state/network",
            "state/network-next",
            "state/network-left");

    Path directory(String archive) {
        return home.resolve("former").resolve(archive);
    }

    /// The launcher renames, so that a crash copies nothing twice and a full disk does not matter.
    ///
    /// @throws IOException if something is on another file system
    void check() throws IOException {
        for (String name : FOLDERS) {
            Path folder = home.resolve(name);
            Path probe = Files.createFile(AtomicFiles.temporary(folder));
            Path moved = home.resolve(probe.getFileName());
            try {
                AtomicFiles.move(probe, moved);
            } catch (IOException e) {
                throw elsewhere(folder, e);
            } finally {
                Files.deleteIfExists(probe);
                Files.deleteIfExists(moved);
            }
            try (Stream<Path> entries = Files.list(folder)) {
                for (Path entry : entries.toList()) {
                    if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                            && !device(entry).equals(device(folder))) {
                        throw elsewhere(entry, null);
                    }
                }
            }
        }
    }

    private static Object device(Path path) throws IOException {
        return Files.getAttribute(path, "unix:dev");
    }

    private IOException elsewhere(Path path, IOException cause) {
        return new IOException(
                "%s cannot be renamed into %s. A move requires the home to be on one file system."
                        .formatted(path, home.resolve("former")),
                cause);
    }

    /// It takes effect at the next start.
    void request(String archive) throws IOException {
        AtomicFiles.write(home.resolve("state/reset"), archive + "\n" + String.join("\n", KEPT) + "\n");
    }
}
