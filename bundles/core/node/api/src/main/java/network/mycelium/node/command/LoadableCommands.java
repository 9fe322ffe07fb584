package network.mycelium.node.command;

import java.time.Duration;
import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/// Commands of components that this node could load, as its indexes list them. The component loader provides this
/// service. Commands of loaded components are not included. Thread-safe; a call may wait until the indexes are read.
@ProviderType
public interface LoadableCommands {
    /// One of them.
    ///
    /// @param command what its index says; how many words it takes, and which options, is not known
    /// @param component that brings it; the command `component load` loads it
    /// @param help the text of its `--help`; empty if the index has none
    record Loadable(String scope, Command command, String component, String help) {
        public Loadable(String scope, Command command, String component) {
            this(scope, command, component, "");
        }
    }

    /// At most 1,000, in the order of their names; of several with one name that of the first component.
    ///
    /// @param scope empty for any
    /// @param name without the scope; empty for any
    List<Loadable> find(String scope, String name);

    /// For how long a command that is not there is worth waiting for, as its component is just being loaded; zero if
    /// none is that brings it.
    ///
    /// @param name without the scope; empty for any
    default Duration patience(String scope, String name) {
        return Duration.ZERO;
    }
}
