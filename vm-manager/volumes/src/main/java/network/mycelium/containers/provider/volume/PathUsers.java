package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.mycelium.files.AtomicFiles;

/// The deployments that have written to this node's host paths. Unlike the [PathRecords], this file is in the node's
/// backups. So a deployment that only it names ran on another disk, and its paths may be empty here.
///
/// The file has a line `INSTANCE GENERATION` for each, with the operator's last choice of this node before its start.
record PathUsers(Path file) {
    Map<String, Long> all() throws IOException {
        Map<String, Long> all = new TreeMap<>();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] fields = line.split(" ", -1);
            if (fields.length != 2 || !fields[1].matches("\\d{1,18}")) {
                throw new IOException("Invalid line \"%s\" in %s: expected INSTANCE GENERATION".formatted(line, file));
            }
            all.put(fields[0], Long.valueOf(fields[1]));
        }
        return all;
    }

    void change(Consumer<Map<String, Long>> change) throws IOException {
        Map<String, Long> before = all();
        Map<String, Long> next = new TreeMap<>(before);
        change.accept(next);
        if (!next.equals(before)) {
            AtomicFiles.write(
                    file,
                    next.entrySet().stream()
                            .map(one -> one.getKey() + " " + one.getValue() + "\n")
                            .collect(Collectors.joining()));
        }
    }
}
