package network.mycelium.capsules.job;

import java.util.Objects;
import java.util.Optional;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.JobBody;

/// A job, and how this node runs it.
///
/// @param body its action has the kind `wasm` with the profile [#WASI], the kind `image` with [#OCI], or the kind
///     of another runner on this node. Its dependencies are jobs of this node. Each point of priority counts as one
///     minute of waiting
/// @param cache whether an earlier result can replace a run
/// @param grant the ID of a market request of this node, in whose grant all tasks run
public record JobRequest(JobBody body, boolean cache, Optional<String> grant) {
    /// The profile of a WASI preview 1 module.
    public static final String WASI = "wasi-1";

    /// The profile of a container image.
    public static final String OCI = "oci-1";

    /// Refuses null. An empty ID means no grant.
    public JobRequest {
        Objects.requireNonNull(body, "body");
        grant = Objects.requireNonNull(grant, "grant").filter(id -> !id.isEmpty());
    }

    /// A request that uses the cache unless the program is an image, and obtains its own grants.
    public static JobRequest of(JobBody body) {
        return new JobRequest(body, body.action().program() instanceof Action.Executable, Optional.empty());
    }
}
