package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.workload.field.Findings;
import network.mycelium.kubernetes.core.workload.sign.Signer;

/// Builds the `conditions` of a status. A condition keeps its time while its state stays the same.
final class Conditions {
    private static final int LONGEST_MESSAGE = 1000;

    private final JsonObject stored;
    private final Instant now;
    private final List<JsonObject> all = new ArrayList<>();

    /// @param stored the object as it is
    Conditions(JsonObject stored, Instant now) {
        this.stored = stored;
        this.now = now;
    }

    static String shortened(String message) {
        return message.length() > LONGEST_MESSAGE
                ? message.substring(0, message.offsetByCodePoints(0, LONGEST_MESSAGE / 2)) + "..."
                : message;
    }

    /// The stored condition of a type, or an empty object.
    JsonObject earlier(String type) {
        return stored.children("status", "conditions").stream()
                .filter(each -> each.text("type").equals(type))
                .findFirst()
                .orElse(JsonObject.EMPTY);
    }

    /// @param reason and `message` may be empty
    Conditions add(String type, boolean holds, String reason, String message) {
        String status = holds ? "True" : "False";
        JsonObject earlier = earlier(type);
        all.add(object(
                "type", type,
                "status", status,
                "reason", reason.isEmpty() ? null : reason,
                "message", message.isEmpty() ? null : shortened(message),
                "lastTransitionTime", earlier.text("status").equals(status) ? earlier.get("lastTransitionTime") : now));
        return this;
    }

    /// Sets a field of the last condition.
    Conditions with(String field, Object value) {
        all.add(all.removeLast().with(field, value));
        return this;
    }

    /// Adds `AwaitingApproval` if that is the obstacle, and `type` for any other one.
    Conditions obstacle(Optional<Findings.Obstacle> obstacle, String type) {
        obstacle.ifPresent(why -> add(
                why.reason().equals(Signer.AWAITING_APPROVAL) ? why.reason() : type,
                true,
                why.reason(),
                why.message()));
        return this;
    }

    /// Null if there is none.
    List<JsonObject> list() {
        return all.isEmpty() ? null : List.copyOf(all);
    }
}
