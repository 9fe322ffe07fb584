package network.mycelium.containers.runtime.spec;

import java.util.Optional;

/// Separate checks, instead of the one of [ContainerSpec#health].
///
/// @param startup must pass before the others begin; if it fails, the program is stopped
/// @param readiness decides whether the container is healthy, and never stops it
/// @param liveness if it fails, the program is stopped
public record Probes(Optional<Health> startup, Optional<Health> readiness, Optional<Health> liveness) {
    public static final Probes NONE = new Probes(Optional.empty(), Optional.empty(), Optional.empty());
}
