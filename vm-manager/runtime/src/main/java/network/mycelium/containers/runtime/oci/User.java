package network.mycelium.containers.runtime.oci;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.runtime.RuntimeFault;

/// Whose rights a program has, by the image's own lists of users.
///
/// @param groups further groups
record User(long uid, long gid, List<Long> groups, String home) {
    private static final long LARGEST_LIST = 1 << 20;

    /// @param name as in [network.mycelium.containers.runtime.spec.ContainerSpec#user]
    static User find(String name, List<Path> layers) throws RuntimeFault {
        List<String> words = List.of(name.split("\\+", -1));
        String[] parts = (words.getFirst().isEmpty() ? "0" : words.getFirst()).split(":", 2);
        List<String[]> users = lines(layers, "etc/passwd", 6);
        List<String[]> groups = lines(layers, "etc/group", 3);
        Optional<String[]> known = named(users, parts[0]);
        long uid = known.map(line -> number(line[2])).orElseGet(() -> number(parts[0]));
        long gid = known.map(line -> number(line[3])).orElse(0L);
        if (parts.length == 2) {
            gid = named(groups, parts[1]).map(line -> number(line[2])).orElseGet(() -> number(parts[1]));
        }
        if (uid < 0 || gid < 0) {
            throw new RuntimeFault(
                    "The image has no user or group \"" + name + "\"; use numeric IDs such as 1000:1000");
        }
        var further = new ArrayList<Long>();
        words.stream().skip(1).map(User::number).filter(group -> group >= 0).forEach(further::add);
        if (parts.length == 1 && known.isPresent()) {
            for (String[] line : groups) {
                if (line.length > 3 && List.of(line[3].split(",")).contains(known.get()[0]) && number(line[2]) >= 0) {
                    further.add(number(line[2]));
                }
            }
        }
        return new User(
                uid, gid, List.copyOf(further), known.map(line -> line[5]).orElse("/"));
    }

    /// By name or number.
    private static Optional<String[]> named(List<String[]> lines, String name) {
        return lines.stream()
                .filter(line -> line[0].equals(name))
                .findFirst()
                .or(() -> lines.stream().filter(line -> line[2].equals(name)).findFirst());
    }

    private static List<String[]> lines(List<Path> layers, String file, int fields) throws RuntimeFault {
        try {
            Optional<Path> list = new MergedRoot(layers).file(file);
            if (list.isEmpty() || Files.size(list.get()) > LARGEST_LIST) {
                return List.of();
            }
            return Files.readAllLines(list.get(), StandardCharsets.ISO_8859_1).stream()
                    .map(line -> line.split(":", -1))
                    .filter(line -> line.length >= fields)
                    .toList();
        } catch (IOException e) {
            throw new RuntimeFault("Cannot read /" + file + " in the image: " + e.getMessage(), e);
        }
    }

    private static long number(String text) {
        return text.matches("[0-9]{1,9}") ? Long.parseLong(text) : -1;
    }
}
