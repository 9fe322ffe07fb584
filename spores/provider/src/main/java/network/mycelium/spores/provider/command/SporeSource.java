package network.mycelium.spores.provider.command;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.node.command.Access;

/// One of the places in which facts of the network are kept. `spore status` and `spore why` ask all that are
/// services within this bundle, each for three seconds at most.
public interface SporeSource {
    /// In the order of their authority: what an earlier one says holds against a later one.
    enum Kind {
        /// The group of nodes that agree.
        PRIMARY,
        /// A signed document outside of the network.
        SEED,
        /// What members tell of themselves.
        LATENT,
        /// Who serves what.
        SERVICE
    }

    Kind kind();

    /// How it is now.
    State state();

    /// What it says of a name: of a node, a service, a key or a lock. Empty if it knows none.
    List<Statement> about(String name);

    /// The same, without what a caller of this access level may not read.
    default List<Statement> about(String name, Access caller) {
        return about(name);
    }

    /// @param text for people, in a few words
    /// @param age how old what it says may be; empty if it has nothing
    record State(String text, Optional<Duration> age) {}

    /// @param text for people
    /// @param age how old it may be; zero for what is newest
    record Statement(String text, Duration age) {}
}
