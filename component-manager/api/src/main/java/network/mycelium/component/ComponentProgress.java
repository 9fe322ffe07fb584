package network.mycelium.component;

import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/// Reports that a component is not ready although its bundles run, because it takes effect through long work, as an
/// update of the distribution does. A whiteboard service. The status of the component shows the answer, so a rollout
/// waits for the work and goes back if it fails. The manager restarts nothing because of it.
///
/// It is called often and from any thread, and must answer at once.
///
/// @since 3.11
@ConsumerType
public interface ComponentProgress {
    /// @param failed whether the work was given up; otherwise the component is `STARTING`
    /// @param detail what is being done, or why it failed, for people
    record Pending(boolean failed, String detail) {}

    /// @return empty if the work is done, or if this service does nothing for the component
    Optional<Pending> pending(String component, String version);
}
