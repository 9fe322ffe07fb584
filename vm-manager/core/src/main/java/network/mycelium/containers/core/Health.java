package network.mycelium.containers.core;

import java.util.List;

/// When a container counts as serving. One that fails is left out by the service's address, and restarted.
///
/// @param command run in the container, which answers with 0; for [Kind#COMMAND] alone
/// @param port in the container
/// @param path that answers with 200 to 399; for [Kind#HTTP] alone
/// @param startSeconds failures do not count that long after a start
/// @param failures that many in a row make it unhealthy
/// @param otherPorts each proves health as well as `port`; for [Kind#TCP] alone
/// @param sparesStart whether it restarts a program only after it has passed once
public record Health(
        Kind kind,
        List<String> command,
        int port,
        String path,
        double intervalSeconds,
        double timeoutSeconds,
        int startSeconds,
        int failures,
        List<Integer> otherPorts,
        boolean sparesStart) {
    public enum Kind {
        COMMAND,
        TCP,
        HTTP
    }
}
