package network.mycelium.kubernetes.provider.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;

/// Brings the objects back after a restore of the network, which stores each value long after it was signed, and may
/// revoke its signer. A value is judged as at the time of the backup, by a file of this node that no member can write.
public record NetworkRestore(Path home, SignedStore store) {
    /// The component spores writes it. See docs/formats.md.
    static final String REVISIONS = "state/spores/restored-revisions";

    /// @param end the revision after the restore
    /// @param modified the revision of each key in the backup
    private record Revisions(long end, Instant taken, Map<String, Long> modified) {
        static Revisions read(Path file) throws IOException {
            List<String> lines = Files.readAllLines(file);
            try {
                Map<String, Long> modified = new HashMap<>();
                for (String line : lines.subList(1, lines.size())) {
                    String[] words = line.split(" ", 2);
                    modified.put(URLDecoder.decode(words[1], UTF_8), Long.parseLong(words[0]));
                }
                String[] head = lines.getFirst().split(" ", 2);
                return new Revisions(Long.parseLong(head[0]), Instant.parse(head[1]), modified);
            } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
                throw new IOException("%s is damaged: delete it, and run `kubernetes adopt`".formatted(file), e);
            }
        }

        boolean counted(KeyValue value, ObjectRecord.Signed signed, Authority authority) {
            Long before = modified.get(value.key());
            return before != null
                    && value.modified() <= end
                    && before - signed.record().base() <= AcceptedObjects.REPLAY_WINDOW
                    && (authority.isOperator(signed.signer()) || authority.wasOperator(signed.signer(), taken));
        }
    }

    /// Whether the primary spore may still lack the objects. Reading it now would drop this node's copy of them.
    public boolean isRunning() {
        return Files.exists(home.resolve(BackupPart.RESTORING));
    }

    /// Whether [#adopt] has to run before anybody uses the objects.
    public boolean awaitsAdoption() {
        return Files.exists(home.resolve(REVISIONS)) && store.isWritable();
    }

    /// Signs the restored values again, deletions included. If it is cut short, it can be done again.
    public void adopt() throws IOException, CoordinationException {
        Revisions revisions = Revisions.read(home.resolve(REVISIONS));
        store.sync();
        store.repair().adopt(false, (value, signed) -> revisions.counted(value, signed, store.authority));
        AtomicFiles.delete(home.resolve(REVISIONS));
    }
}
