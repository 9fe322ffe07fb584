package network.mycelium.kubernetes.core.workload.field;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.FieldError;

/// What a review of one object has found. Not thread-safe.
public final class Findings {
    private final Set<FieldError> refusals = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<Obstacle> obstacles = new LinkedHashSet<>();

    /// Why a valid object cannot run now.
    ///
    /// @param reason as Kubernetes names it, such as `FailedMount`
    public record Obstacle(String reason, String message) {}

    public void refuse(String path, String why) {
        refusals.add(FieldError.forbidden(path, why));
    }

    public void warn(String path, String why) {
        warnings.add(path + ": " + why);
    }

    public void block(String reason, String message) {
        obstacles.add(new Obstacle(reason, message));
    }

    public List<FieldError> refusals() {
        return List.copyOf(refusals);
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public boolean isBlockedBy(String reason) {
        return obstacles.stream().anyMatch(obstacle -> obstacle.reason().equals(reason));
    }

    /// The first reason not to sign the object. A refused field is one too, however the object came to be stored.
    public Optional<Obstacle> obstacle() {
        return Stream.concat(
                        refusals.stream().map(refusal -> new Obstacle("Unsupported", refusal.toString())),
                        obstacles.stream())
                .findFirst();
    }
}
