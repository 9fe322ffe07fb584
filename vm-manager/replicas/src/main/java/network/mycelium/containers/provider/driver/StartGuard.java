package network.mycelium.containers.provider.driver;

import network.mycelium.containers.core.Deployment;

/// Decides which replicas may run: by their dependencies, and by the quota and rules of their namespace. Thread-safe.
public interface StartGuard {
    /// @param replicas the highest replica number that may start
    /// @param reason why no higher one may
    record Permit(int replicas, String reason) {
        public static final Permit ALL = new Permit(Integer.MAX_VALUE, "");
    }

    /// May block for a request to the Raft store.
    Permit permit(Deployment deployment);

    /// Observes a task until it is closed.
    ///
    /// @param restart called if its namespace no longer permits it; the next start then waits
    void watch(RuntimeTask task, Runnable restart);
}
