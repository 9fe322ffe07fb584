package network.mycelium.containers.core;

import java.util.List;
import java.util.stream.Stream;

/// The containers of a replica besides the main one, and the settings that all of them share.
///
/// @param initContainers run in order before the others; each must exit with 0
/// @param sidecars start before the main container, and stop after it
/// @param probes of the main container
/// @param preStop a command that runs in the main container before its stop signal; empty for none
public record Pod(
        List<Companion> initContainers,
        List<Companion> sidecars,
        Probes probes,
        List<String> preStop,
        Sandbox sandbox) {
    /// The init containers, then the sidecars.
    public List<Companion> companions() {
        return Stream.concat(initContainers.stream(), sidecars.stream()).toList();
    }

    /// What a node reserves for a replica. An init container runs alone, so only the largest one counts.
    public Requests requests(Requests main) {
        Requests running =
                sidecars.stream().map(each -> each.resources().requests()).reduce(main, Requests::plus);
        return initContainers.stream().map(each -> each.resources().requests()).reduce(running, Requests::max);
    }
}
