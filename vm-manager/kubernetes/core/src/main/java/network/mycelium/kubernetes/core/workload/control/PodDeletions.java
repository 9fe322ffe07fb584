package network.mycelium.kubernetes.core.workload.control;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.workload.PodReplicas;

/// Restarts the replica of a derived Pod that a user has deleted, and then lets the Pod go. For one thread.
final class PodDeletions {
    /// A restarted replica that still seems ready after this time is the new one.
    private static final Duration SETTLING = Duration.ofSeconds(3);

    private final NativeView natives;
    /// By the Pod's `uid`.
    private final Map<String, Restart> restarts = new HashMap<>();

    private record Restart(CompletableFuture<Void> request, Instant since) {}

    PodDeletions(NativeView natives) {
        this.natives = natives;
    }

    /// Whether a terminating Pod can be removed.
    ///
    /// @param successor what would be stored in its place
    boolean isDone(JsonObject pod, JsonObject successor, Instant now) {
        String uid = Metadata.uid(pod);
        Optional<String> selector = PodReplicas.selector(pod);
        boolean isOverdue = !now.isBefore(
                Instant.parse(pod.text("metadata", "deletionTimestamp")).plus(SETTLING));
        if (selector.isEmpty() || !successor.has("spec", "nodeName") && !restarts.containsKey(uid)) {
            return true;
        }
        Restart restart = restarts.get(uid);
        if (restart == null
                || !isOverdue
                        && restart.request().isCompletedExceptionally()
                        && restart.since().plus(SETTLING).isBefore(now)) {
            restarts.put(uid, new Restart(natives.restart(selector.get()).toCompletableFuture(), now));
            return false;
        }
        boolean isRestarted = restart.request().isDone() && !restart.request().isCompletedExceptionally();
        boolean isReady =
                successor.children("status", "containerStatuses").stream().allMatch(each -> each.isTrue("ready"));
        return isOverdue
                || isRestarted && (!isReady || restart.since().plus(SETTLING).isBefore(now));
    }

    void retain(Set<String> uids) {
        restarts.keySet().retainAll(uids);
    }
}
