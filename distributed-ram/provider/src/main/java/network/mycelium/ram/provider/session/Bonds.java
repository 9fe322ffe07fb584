package network.mycelium.ram.provider.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.files.AtomicFiles;
import network.mycelium.libp2p.PeerId;

/// Records on disk which guests of this node may fail over, because guests outlive the node's process. Thread-safe.
public final class Bonds {
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

    private final Path folder;
    private final String boot;
    private final Map<Path, Bond> bonds = new ConcurrentHashMap<>();

    /// A guest's session, and who has the copy.
    ///
    /// @param boot of the machine, which guests do not outlive
    public record Bond(long session, PeerId backup, String boot) {}

    public Bonds(Path folder) throws IOException {
        this.folder = folder;
        this.boot = Files.exists(BOOT) ? Files.readString(BOOT).strip() : "";
        AtomicFiles.createFolders(folder);
        AtomicFiles.clean(folder);
        try (var files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                bonds.put(file, read(file));
            }
        }
    }

    private static Bond read(Path file) throws IOException {
        String[] words = Files.readString(file).strip().split(" ");
        try {
            return new Bond(
                    Long.parseUnsignedLong(words[0], 16), PeerId.parse(words[1]), words.length > 2 ? words[2] : "");
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("%s is corrupt: stop its VM, then delete the file".formatted(file), e);
        }
    }

    private Path file(String guest) {
        return folder.resolve(HexFormat.of().formatHex(guest.getBytes(StandardCharsets.UTF_8)));
    }

    public Optional<Bond> of(String guest) {
        return Optional.ofNullable(bonds.get(file(guest)));
    }

    /// Whether the guest of a session may run here, also if nobody has reclaimed it yet.
    public boolean mayRun(long session) {
        return bonds.values().stream()
                .anyMatch(bond -> bond.session() == session && bond.boot().equals(boot));
    }

    void add(String guest, long session, PeerId backup) throws IOException {
        AtomicFiles.write(file(guest), "%x %s %s\n".formatted(session, backup, boot));
        bonds.put(file(guest), new Bond(session, backup, boot));
    }

    void remove(String guest) throws IOException {
        AtomicFiles.delete(file(guest));
        bonds.remove(file(guest));
    }
}
