package network.mycelium.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.node.command.UsageException;

/// Keeps a schedule from starting a new repository where a mount is missing, or a path is mistyped.
///
/// @param before the present schedule
record TargetCheck(Restic restic, Path home, Optional<Schedule> before) {
    /// Creates the repository if there is none.
    ///
    /// @return lines for the operator, each with its line break
    String prepare(boolean creates) throws IOException {
        Target target = restic.target();
        if (target.directory().filter(one -> one.startsWith(home)).isPresent()) {
            throw new UsageException("%s is in the node home, and would be lost with it.".formatted(target));
        }
        boolean isLocal = target.directory().isPresent()
                && isBesideHome(target.directory().get());
        String local =
                "%s is on the same file system as this node's data, and would be lost with it.".formatted(target);
        if (restic.exists()) {
            return isLocal ? local + "\n" : "";
        }
        boolean isGone = before.filter(one -> one.target().location().equals(target.location()))
                .isPresent();
        if (!creates && (isGone || isLocal)) {
            throw new IllegalArgumentException(
                    "%s Mount the target first, or add --create to create a repository there."
                            .formatted(
                                    isGone
                                            ? "The repository at %s is missing or unreachable.".formatted(target)
                                            : local));
        }
        restic.create();
        return "Created a repository at %s.\n".formatted(target);
    }

    private boolean isBesideHome(Path directory) throws IOException {
        Path existing = directory;
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        return Files.getAttribute(existing, "unix:dev").equals(Files.getAttribute(home, "unix:dev"));
    }
}
