package network.mycelium.containers.provider.compose.translate;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import network.mycelium.containers.provider.compose.model.Node;

/// Collects what is wrong with a project, so that one run reports all of it.
final class Findings {
    private final Consumer<String> warnings;
    private final Set<String> faults = new LinkedHashSet<>();

    Findings(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    void warn(Node at, String message) {
        warnings.accept(at.about(message));
    }

    void ignore(Node at, String reason) {
        warn(at, "ignored: " + reason);
    }

    void refuse(Node at, String message) {
        faults.add(at.about(message));
    }

    /// Runs a step that throws its fault.
    void attempt(Runnable step) {
        try {
            step.run();
        } catch (IllegalArgumentException e) {
            faults.add(e.getMessage());
        }
    }

    /// @throws IllegalArgumentException with one line for each fault
    void throwFaults() {
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", faults));
        }
    }
}
