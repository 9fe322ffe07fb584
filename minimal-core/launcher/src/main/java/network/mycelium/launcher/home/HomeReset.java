package network.mycelium.launcher.home;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;

/// Sets the stored data of a node aside while no bundle runs, as when the node moves to another network.
///
/// The file `state/reset` requests it. Its first line names a directory in `former/`, and each other line is a glob of
/// entries that stay, such as `state/node.key*`. Each step is a rename, and the request is deleted last, so an
/// interrupted reset continues at the next start.
public final class HomeReset {
    /// The framework property that shows bundles that this launcher handles the request.
    public static final String PROPERTY = "mycelium.home.reset";

    private static final List<String> FOLDERS = List.of("state", "data", "cache");

    private HomeReset() {}

    /// Does nothing without a request.
    public static void run(Path home) throws LaunchException {
        Path request = home.resolve("state/reset");
        if (Files.notExists(request)) {
            return;
        }
        try {
            List<String> lines = Files.readAllLines(request);
            if (lines.size() < 2 || !lines.getFirst().matches("\\w[\\w.-]*")) {
                throw new IOException(request + " is damaged; delete it");
            }
            List<PathMatcher> kept = Stream.concat(lines.stream().skip(1), Stream.of("state/reset"))
                    .map(glob -> FileSystems.getDefault().getPathMatcher("glob:" + glob))
                    .toList();
            for (String folder : FOLDERS) {
                setAside(home, folder, home.resolve("former").resolve(lines.getFirst()), kept);
            }
            AtomicFiles.delete(request);
        } catch (IOException | IllegalArgumentException e) {
            throw new LaunchException(
                    ExitCode.HOME_UNUSABLE,
                    "The data of this node's former network cannot be moved to %s: %s. Fix that, and start the node again."
                            .formatted(home.resolve("former"), e),
                    e);
        }
    }

    private static void setAside(Path home, String folder, Path target, List<PathMatcher> kept) throws IOException {
        AtomicFiles.createFolders(target.resolve(folder));
        try (Stream<Path> entries = Files.list(home.resolve(folder))) {
            for (Path entry : entries.map(home::relativize).toList()) {
                if (kept.stream().noneMatch(matcher -> matcher.matches(entry))) {
                    AtomicFiles.move(home.resolve(entry), target.resolve(entry));
                }
            }
        }
    }
}
