package network.mycelium.containers.images.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What an image says about how it wants to run.
///
/// @param entrypoint the program and its first words; the command follows them
/// @param command what runs if nobody says otherwise
/// @param directory where it begins, empty for the root
/// @param user name or number, with a group after a colon; empty for root
/// @param ports that it listens on, as in `80/tcp`
/// @param volumes the directories that the image declares as volumes
/// @param stopSignal as in `SIGTERM`, empty for that one
/// @param health empty if it has no `HEALTHCHECK`
public record ImageConfig(
        List<String> entrypoint,
        List<String> command,
        Map<String, String> environment,
        String directory,
        String user,
        List<String> ports,
        List<String> volumes,
        String stopSignal,
        Optional<ImageHealth> health) {}
