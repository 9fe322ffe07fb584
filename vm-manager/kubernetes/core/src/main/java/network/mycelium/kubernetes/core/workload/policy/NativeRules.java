package network.mycelium.kubernetes.core.workload.policy;

import java.util.Optional;
import network.mycelium.kubernetes.core.object.JsonObject;

/// What a review asks of the component `containers`. Each call throws ServiceUnavailable while that is absent.
public interface NativeRules {
    /// @throws IllegalArgumentException if the document would be refused
    void validate(JsonObject document);

    /// The address that a deployment has, or would get.
    String addressOf(String instance);

    /// Empty if there is no such deployment.
    Optional<JsonObject> signed(String instance);
}
