package network.mycelium.containers.provider.secret;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.runtime.spec.Mount;

/// What one container was given of secrets and configuration, until it is closed.
public interface Handed extends AutoCloseable {
    /// What changes while the container runs.
    enum Change {
        /// Files below `/run/` were replaced.
        RELOADED,
        /// A variable or another file changed: the container sees it after its next start, with what [#environment] and
        /// [#mounts] tell then.
        TO_RESTART
    }

    /// What the projections give one container.
    record Projected(Map<String, String> variables, List<Mount> mounts) {}

    /// @param container the name of an init container or a sidecar; empty for the main container
    default Projected projected(String container) {
        return new Projected(Map.of(), List.of());
    }

    List<Mount> mounts();

    /// Variables. Secrets may be among them: show them to nobody.
    Map<String, String> environment();

    /// The container is gone, and what it was given goes from memory.
    @Override
    void close();
}
