package network.mycelium.component.provider.readiness;

import network.mycelium.component.ComponentStatus.State;

/// Whether bundles are ready.
///
/// @param problem why they are not; for ready ones the configuration that they wait for, or empty
public record Verdict(Kind kind, String problem) {
    /// Of several problems, the one that is declared last here decides.
    public enum Kind {
        READY,
        /// It is not ready yet, and nothing has failed: the node, or what it waits for, is still starting.
        STARTING,
        DOWNLOADING,
        /// A bundle is about to be installed after its download.
        DOWNLOADED,
        /// A service is missing. A restart does not help, and SCR activates the component when the service
        /// arrives.
        UNSATISFIED,
        /// A DS component with settings failed to activate. The settings may be at fault, and not the version.
        MISCONFIGURED,
        FAILED,
        /// An operator has stopped a bundle.
        STOPPED
    }

    public State state() {
        return switch (kind) {
            case READY -> State.ACTIVE;
            case STARTING, DOWNLOADING, DOWNLOADED -> State.STARTING;
            case STOPPED -> State.STOPPED;
            case UNSATISFIED, MISCONFIGURED, FAILED -> State.FAILED;
        };
    }

    public boolean isReady() {
        return kind == Kind.READY;
    }
}
