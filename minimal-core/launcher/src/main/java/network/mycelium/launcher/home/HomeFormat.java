package network.mycelium.launcher.home;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;

/// The format of what a release stores in a node home. A release opens its own format and all earlier ones. The home
/// has a file `state/format-N` for each format that ran in it; a name cannot be damaged as content can.
public final class HomeFormat {
    /// Raise it when an earlier release could misread what this one stores, or when the core needs a new launcher.
    public static final int CURRENT = 3;

    /// In a distribution and in a core archive.
    public static final String FILE = "core/00-core/format";

    /// Cores of this format do not state it.
    private static final int UNSTATED = 2;

    private static final String MARKER = "format-";

    private HomeFormat() {}

    /// The format of a distribution, or of a core in `cores/`.
    public static int of(Path core) throws IOException {
        Path file = core.resolve(FILE);
        String text = Files.exists(file) ? Files.readString(file).strip() : "";
        return text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : UNSTATED;
    }

    /// Refuses a home that a later format has used.
    public static void checkHome(Path home) throws IOException, LaunchException {
        int latest;
        try (Stream<Path> files = Files.list(home.resolve("state"))) {
            latest = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(MARKER + "[0-9]{1,6}"))
                    .mapToInt(name -> Integer.parseInt(name.substring(MARKER.length())))
                    .max()
                    .orElse(UNSTATED);
        }
        if (latest > CURRENT) {
            throw new LaunchException(
                    ExitCode.HOME_UNUSABLE,
                    "The node home %s has format %d, and this distribution reads formats up to %d. Nothing was changed. Start the later distribution, or restore a backup from before the upgrade into an empty home."
                            .formatted(home, latest, CURRENT));
        }
    }

    /// Refuses a core that came by the network and has another format than the distribution.
    public static void checkCore(Path core, Path dist) throws IOException, LaunchException {
        if (of(core) != of(dist)) {
            throw new LaunchException(
                    ExitCode.CORE_TAMPERED,
                    "It has format %d, and this node has format %d. It was not started. Use a core of format %d, or none: `network undirect core`."
                            .formatted(of(core), of(dist), of(dist)));
        }
    }

    /// A full disk does not keep the node from starting: its operator needs it to free space.
    public static void mark(Path home) {
        Path marker = home.resolve("state").resolve(MARKER + CURRENT);
        try {
            if (!Files.exists(marker)) {
                AtomicFiles.write(marker, "A release of format " + CURRENT + " has used this home.\n");
            }
        } catch (IOException e) {
            System.getLogger("network.mycelium.launcher")
                    .log(Level.WARNING, "{0} cannot be written: {1}", marker, NodeHome.describe(e));
        }
    }
}
