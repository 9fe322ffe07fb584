package network.mycelium.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.node.backup.BackupPart.Item;
import network.mycelium.node.command.Json;

/// One backup of one node: a snapshot for each item, and then the manifest that makes them count.
///
/// @param node see [Nodes#id]
/// @param host the node's name
record BackupRun(Restic restic, String series, String node, String host, Instant time) {
    /// @param bytes of each complete item
    /// @param failures why the others are not
    record Outcome(Map<String, Long> bytes, Map<String, String> failures) {}

    /// @param items named `COMPONENT/NAME`. One that fails does not stop the others
    /// @param members the IDs of all members, from an operator
    /// @throws IOException if nothing counts
    Outcome store(List<Item> items, List<String> members) throws IOException, InterruptedException {
        var outcome = new Outcome(new LinkedHashMap<>(), new LinkedHashMap<>());
        List<String> listed = new ArrayList<>();
        for (Item item : items) {
            try {
                List<String> tags = tags(List.of(Snapshot.ITEM + "=" + item.name()));
                outcome.bytes.put(item.name(), restic.store(host, Snapshot.file(item.name()), tags, item.content()));
                listed.add(Snapshot.HAS + "=" + item.name());
            } catch (IOException | RuntimeException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                outcome.failures.put(item.name(), reason(e));
                listed.add(Snapshot.FAILED + "=" + item.name());
            }
        }
        members.forEach(member -> listed.add(Snapshot.MEMBER + "=" + member));
        String text = Json.write(Map.of("bytes", outcome.bytes, "failures", outcome.failures));
        restic.store(host, "manifest.json", tags(listed), out -> out.write(text.getBytes(UTF_8)));
        return outcome;
    }

    static String reason(Exception failure) {
        return failure.getClass() == IOException.class ? failure.getMessage() : failure.toString();
    }

    private List<String> tags(List<String> more) {
        List<String> tags = new ArrayList<>(List.of(
                Snapshot.SERIES + "=" + series, Snapshot.NODE + "=" + node, Snapshot.RUN + "=" + time.toEpochMilli()));
        tags.addAll(more);
        return tags;
    }
}
