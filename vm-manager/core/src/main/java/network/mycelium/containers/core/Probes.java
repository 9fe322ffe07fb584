package network.mycelium.containers.core;

import java.util.Optional;

/// The probes of a container, as in Kubernetes.
///
/// @param startup must pass before the others begin; if it fails, the container is killed
/// @param readiness while it fails, the replica gets no traffic
/// @param liveness if it fails, the container is killed
public record Probes(Optional<Health> startup, Optional<Health> readiness, Optional<Health> liveness) {
    public static final Probes NONE = new Probes(Optional.empty(), Optional.empty(), Optional.empty());

    /// Whether a probe must pass before the container is ready.
    public boolean provesReadiness() {
        return startup.isPresent() || readiness.isPresent();
    }
}
