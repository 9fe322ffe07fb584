package network.mycelium.kubernetes.core.schema.patch;

import java.util.HashMap;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;

/// JSON merge patch (RFC 7386).
public final class MergePatch {
    private MergePatch() {}

    public static JsonObject apply(JsonObject target, JsonObject patch) {
        Map<String, Object> result = new HashMap<>(target);
        patch.forEach((name, value) -> {
            if (value == null) {
                result.remove(name);
            } else {
                result.put(name, value instanceof JsonObject inner ? apply(target.child(name), inner) : value);
            }
        });
        return JsonObject.from(result);
    }
}
