package network.mycelium.kubernetes.core.workload.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// Collects what the store should show of one namespace. Not thread-safe.
public final class DerivedState {
    private static final int NAME_START = 200;
    private static final int NAME_SUFFIX = 16;

    final ObjectView view;
    final Instant now;
    final Nodes nodes;
    /// Whole objects. Any other derived object of the namespace is obsolete.
    private final Map<ObjectKey, JsonObject> objects = new LinkedHashMap<>();
    /// Changes of the objects that users own. Each applies only to the object that it was derived from.
    private final Map<ObjectKey, UnaryOperator<JsonObject>> edits = new LinkedHashMap<>();

    private final Map<Kind, Map<String, List<JsonObject>>> byOwner = new HashMap<>();
    private final List<JsonObject> claims = new ArrayList<>();
    private final List<JsonObject> events = new ArrayList<>();

    public DerivedState(ObjectView view, Instant now, Nodes nodes) {
        this.view = view;
        this.now = now;
        this.nodes = nodes;
    }

    public Map<ObjectKey, JsonObject> objects() {
        return objects;
    }

    public Map<ObjectKey, UnaryOperator<JsonObject>> edits() {
        return edits;
    }

    /// The claims to create for the templates of StatefulSets.
    public List<JsonObject> claims() {
        return claims;
    }

    public List<JsonObject> events() {
        return events;
    }

    /// The stored object, or an empty one.
    JsonObject stored(Kind kind, String namespace, String name) {
        return view.get(new ObjectKey(kind, namespace, name)).orElse(JsonObject.EMPTY);
    }

    /// The stored objects of a kind whose controller is this one.
    List<JsonObject> ownedBy(Kind kind, JsonObject owner) {
        return byOwner.computeIfAbsent(
                        kind,
                        _ -> view.list(kind, Metadata.namespace(owner)).stream()
                                .filter(object -> !Metadata.owners(object).isEmpty())
                                .collect(Collectors.groupingBy(object ->
                                        Metadata.owners(object).getFirst().text("uid"))))
                .getOrDefault(Metadata.uid(owner), List.of());
    }

    /// A new derived object that another one owns. Its `uid` follows from its name, so that others can refer to it
    /// before it is stored.
    static JsonObject owned(Kind kind, String name, JsonObject owner) {
        JsonObject object = Metadata.with(
                kind.newObject(Metadata.namespace(owner), name), "uid", uid(Metadata.uid(owner) + kind + name));
        return Metadata.with(object, "ownerReferences", List.of(Metadata.controllerReference(owner)));
    }

    static String uid(String seed) {
        return UUID.nameUUIDFromBytes(seed.getBytes(UTF_8)).toString();
    }

    /// Null for 0, which Kubernetes omits.
    static Long count(long number) {
        return number == 0 ? null : number;
    }

    /// @return false if an object that a user wrote has the name
    boolean put(JsonObject object) {
        ObjectKey key = ObjectKey.of(object);
        boolean isFree = key.kind().treatment() == Kind.Treatment.DERIVED
                || view.get(key).map(Annotations::isDerived).orElse(true);
        return isFree && objects.putIfAbsent(key, object) == null;
    }

    void edit(JsonObject seen, UnaryOperator<JsonObject> change) {
        ObjectKey key = ObjectKey.of(seen);
        if (objects.containsKey(key)) {
            objects.put(key, change.apply(objects.get(key)));
        } else {
            edits.put(
                    key, current -> Metadata.uid(current).equals(Metadata.uid(seen)) ? change.apply(current) : current);
        }
    }

    /// The same event has the same name, so it is stored once.
    void event(JsonObject subject, String type, String reason, String message) {
        String name = NativeNames.shortened(Metadata.name(subject), NAME_START) + "."
                + NativeNames.hash(Metadata.uid(subject) + reason + message, NAME_SUFFIX);
        JsonObject involved = Metadata.controllerReference(subject)
                .without("controller", "blockOwnerDeletion")
                .with("namespace", Metadata.namespace(subject));
        events.add(Kind.EVENT
                .newObject(Metadata.namespace(subject), name)
                .with("involvedObject", involved)
                .with("type", type)
                .with("reason", reason)
                .with("message", Conditions.shortened(message))
                .with("count", 1)
                .with("source", object("component", "mycelium"))
                .with("reportingComponent", "mycelium")
                .with("firstTimestamp", now)
                .with("lastTimestamp", now));
    }

    void warn(JsonObject subject, Optional<Findings.Obstacle> obstacle) {
        obstacle.ifPresent(why -> event(subject, "Warning", why.reason(), why.message()));
    }
}
