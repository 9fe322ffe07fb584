package network.mycelium.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/// A file with all that any build has offered to programs. Entries are added or widened, and never removed.
///
/// @param stricter lists commands whose access was raised to close a security hole, each with its new level
record Baseline(Path file, Path stricter) {
    /// Compares a build with the file, and adds what is new if `record` is set and nothing is missing.
    ///
    /// @return what the build no longer offers
    List<String> check(ClientApi offered, boolean record) throws IOException {
        ClientApi recorded = ClientApi.parse(Files.readString(file));
        ClientApi raised = ClientApi.parse(Files.readString(stricter).replaceAll("(?m)^#.*", ""));
        raised.lines().forEach((name, level) -> {
            if (ClientApi.isAccess(level)) {
                recorded.lines().computeIfPresent(name, (same, before) -> ClientApi.isAccess(before) ? level : before);
            }
        });
        List<String> missing = offered.lacks(recorded);
        if (record && missing.isEmpty()) {
            var all = new ClientApi(new TreeMap<>(recorded.lines()));
            all.lines().putAll(offered.lines());
            Files.writeString(file, all.text());
        }
        return missing;
    }
}
