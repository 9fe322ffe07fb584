package network.mycelium.itests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;

/// The layers that ARCHITECTURE.md draws. The first part of a package after `network.mycelium` is its capability.
final class Layers {
    private static final String ROOT = "network.mycelium.";

    /// From the top; those in one row know nothing of each other.
    private static final List<List<String>> ROWS = rows();

    private Layers() {}

    private static List<List<String>> rows() {
        try {
            return Files.readAllLines(ForeignPeers.checkout().resolve("ARCHITECTURE.md")).stream()
                    .dropWhile(line -> !line.equals("```layers"))
                    .takeWhile(line -> !line.equals("```"))
                    .filter(line -> line.startsWith("│"))
                    .map(line -> List.of(line.split("│", -1)[1].strip().split(" +", -1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> capabilities() {
        return ROWS.stream().flatMap(List::stream).toList();
    }

    static boolean isOurs(String name) {
        return name.startsWith(ROOT);
    }

    /// Which capability a package belongs to.
    static String capability(String name) {
        String first = name.substring(ROOT.length()).split("\\.")[0];
        return first.equals("wire") ? "libp2p" : first;
    }

    /// Whether one capability may know another one's api.
    static boolean mayKnow(String from, String to) {
        return from.equals(to) || row(from) < row(to);
    }

    private static int row(String capability) {
        return IntStream.range(0, ROWS.size())
                .filter(row -> ROWS.get(row).contains(capability))
                .findFirst()
                .orElseThrow(() -> new AssertionError(capability + " is missing in the layers of ARCHITECTURE.md"));
    }
}
