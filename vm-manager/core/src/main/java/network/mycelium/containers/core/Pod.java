package network.mycelium.containers.core;

import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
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

    /// The most that a replica uses at once: the main container with its sidecars, or one init container, which runs
    /// alone.
    <T> T peak(Resources main, Function<Resources, T> amount, BinaryOperator<T> plus, BinaryOperator<T> max) {
        T running = sidecars.stream().map(Companion::resources).map(amount).reduce(amount.apply(main), plus);
        return initContainers.stream().map(Companion::resources).map(amount).reduce(running, max);
    }
}
