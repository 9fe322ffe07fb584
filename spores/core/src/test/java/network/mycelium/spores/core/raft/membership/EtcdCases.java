package network.mycelium.spores.core.raft.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import network.mycelium.testing.PublicFiles;

/// Reads etcd's data files: a command with its input, `----`, and what it gives, up to an empty line.
final class EtcdCases {
    /// @param command the first line
    /// @param input the lines between it and `----`
    /// @param expected the lines after it
    record Case(String command, String input, List<String> expected) {
        /// What stands in brackets after a name, or the word after it.
        List<String> argument(String name) {
            int start = command.indexOf(name + "=");
            if (start < 0) {
                return List.of();
            }
            String rest = command.substring(start + name.length() + 1);
            String value = rest.startsWith("(") ? rest.substring(1, rest.indexOf(')')) : rest.split(" ")[0];
            return value.isBlank() ? List.of() : List.of(value.split("\\s*,\\s*"));
        }
    }

    private EtcdCases() {}

    static List<Case> read(String file) throws IOException {
        List<String> lines = Files.readAllLines(PublicFiles.path("etcd-raft/" + file));
        List<Case> cases = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            if (lines.get(at).isBlank() || lines.get(at).startsWith("#")) {
                continue;
            }
            int line = lines.subList(at, lines.size()).indexOf("----") + at;
            int end = line + 1;
            while (end < lines.size() && !lines.get(end).isBlank()) {
                end++;
            }
            String input = lines.subList(at + 1, line).stream().collect(Collectors.joining(" "));
            cases.add(new Case(lines.get(at), input, lines.subList(line + 1, end)));
            at = end;
        }
        return cases;
    }
}
