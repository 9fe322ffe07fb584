package network.mycelium.kubernetes.core.workload;

import java.util.List;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;
/// The annotations that only the network writes. A user's write cannot add, change or remove one.

public final class Annotations {
    public static final String PREFIX = "mycelium.network/";
    /// Marks an object that shows native state, and is never compiled. Its value is [#NATIVE] or [#CONTROLLER].
    public static final String DERIVED = PREFIX + "derived";

    public static final String NATIVE = "native";
    public static final String CONTROLLER = "controller";
    /// On a Pod: the revision and the node of its replica. Another value makes it another Pod.
    public static final String INCARNATION = PREFIX + "incarnation";
    /// On a claim: `KIND/NAME` of the only workload that can mount it.
    public static final String WORKLOAD = PREFIX + "workload";
    /// Marks a workload whose containers a token limited to namespaces has specified.
    public static final String TENANT = PREFIX + "tenant";

    private Annotations() {}

    /// Empty if it is absent.
    public static String of(JsonObject object, String name) {
        return object.text("metadata", "annotations", name);
    }

    /// @param value null or empty removes it
    public static JsonObject with(JsonObject object, String name, String value) {
        return object.withAt(List.of("metadata", "annotations", name), "".equals(value) ? null : value);
    }

    public static boolean isDerived(JsonObject object) {
        return !of(object, DERIVED).isEmpty();
    }

    /// The object with these annotations as the stored one has them.
    public static JsonObject restored(JsonObject object, JsonObject stored) {
        Map<String, String> all = Metadata.annotations(object);
        all.keySet().removeIf(name -> name.startsWith(PREFIX));
        Metadata.annotations(stored).forEach((name, value) -> {
            if (name.startsWith(PREFIX)) {
                all.put(name, value);
            }
        });
        return Metadata.with(object, "annotations", all.isEmpty() ? null : all);
    }
}
