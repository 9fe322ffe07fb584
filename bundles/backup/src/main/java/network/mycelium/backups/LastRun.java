package network.mycelium.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.Fields;

/// How this node's backups went. It is stored, so that a restart neither repeats a backup nor hides a failure.
///
/// @param complete when the last complete one began
/// @param attempt when the last one began
/// @param problem why that one is not complete; empty if it is
/// @param written whether the node has ever stored something
record LastRun(Instant complete, Instant attempt, String problem, boolean written) {
    static final LastRun NEVER = new LastRun(Instant.EPOCH, Instant.EPOCH, "", false);

    static LastRun read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return NEVER;
        }
        try {
            Fields fields = Fields.lenient((Map<?, ?>) JsonText.parse(Files.readString(file)));
            return new LastRun(
                    Instant.parse(fields.text("complete", "")),
                    Instant.parse(fields.text("attempt", "")),
                    fields.text("problem", ""),
                    fields.truth("written", false));
        } catch (RuntimeException e) {
            return new LastRun(Instant.EPOCH, Instant.EPOCH, "%s is damaged: %s".formatted(file, e), true);
        }
    }

    void write(Path file) throws IOException {
        AtomicFiles.createFolders(file.getParent());
        AtomicFiles.write(
                file,
                Json.write(Map.of(
                        "complete",
                        complete.toString(),
                        "attempt",
                        attempt.toString(),
                        "problem",
                        problem,
                        "written",
                        written)));
    }
}
