package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.Workload;

/// The pod templates that a workload has had, as ReplicaSets or ControllerRevisions. They are all that
/// `kubectl rollout history` and `undo` read.
final class TemplateHistory {
    static final String REVISION = "deployment.kubernetes.io/revision";

    private static final long USUAL_LIMIT = 10;
    private static final int LONGEST_START = 242;
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private final Workload workload;
    private final Kind kind;
    private final String label;
    /// By template hash.
    private final Map<String, JsonObject> entries = new LinkedHashMap<>();

    TemplateHistory(DerivedState state, Workload workload, ReplicaPods pods) {
        this.workload = workload;
        this.kind = workload.kind() == Kind.DEPLOYMENT ? Kind.REPLICA_SET : Kind.CONTROLLER_REVISION;
        this.label = kind == Kind.REPLICA_SET ? "pod-template-hash" : "controller-revision-hash";
        List<JsonObject> stored = state.ownedBy(kind, workload.object()).stream()
                .sorted(Comparator.comparingLong(TemplateHistory::number).reversed())
                .toList();
        Set<String> used = pods.all().stream().map(pods::templateOf).collect(Collectors.toSet());
        long left = Workload.number(workload.spec(), "revisionHistoryLimit", USUAL_LIMIT);
        for (JsonObject entry : stored) {
            String hash = Metadata.labels(entry).getOrDefault(label, "");
            if (hash.equals(pods.hash()) || used.contains(hash) || left-- > 0) {
                entries.put(hash, entry);
            }
        }
        long last = stored.isEmpty() ? 0 : number(stored.getFirst());
        boolean isLast = entries.containsKey(pods.hash()) && number(entries.get(pods.hash())) == last;
        if (isLast || stored.isEmpty() || !workload.spec().isTrue("paused")) {
            entries.put(pods.hash(), entry(pods.hash(), isLast ? last : last + 1));
        }
    }

    static long number(JsonObject entry) {
        String text = Annotations.of(entry, REVISION);
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : entry.number("revision");
    }

    Map<String, JsonObject> entries() {
        return entries;
    }

    String name(String hash) {
        String name = workload.key().name();
        return name.substring(0, Math.min(name.length(), LONGEST_START)) + "-" + hash;
    }

    /// The template of a pod, with the label that names it. For an unknown hash it is the present one.
    JsonObject template(String hash) {
        JsonObject entry = entries.getOrDefault(hash, JsonObject.EMPTY);
        JsonObject template = (kind == Kind.REPLICA_SET ? entry : entry.child("data")).child("spec", "template");
        return labelled(
                template.isEmpty() ? workload.template() : template,
                workload.kind() == Kind.STATEFUL_SET ? name(hash) : hash);
    }

    private JsonObject labelled(JsonObject object, String value) {
        return object.withAt(List.of("metadata", "labels", label), value);
    }

    private JsonObject entry(String hash, long number) {
        Map<String, String> annotations =
                Metadata.annotations(Annotations.restored(workload.object(), JsonObject.EMPTY));
        annotations.remove(LAST_APPLIED);
        JsonObject entry = labelled(
                Metadata.with(DerivedState.owned(kind, name(hash), workload.object()), "labels", workload.labels()),
                hash);
        if (kind == Kind.CONTROLLER_REVISION) {
            return Metadata.with(entry, "annotations", annotations.isEmpty() ? null : annotations)
                    .with("revision", number)
                    .with(
                            "data",
                            object(
                                    "spec",
                                    object("template", workload.template().with("$patch", "replace"))));
        }
        annotations.put(REVISION, Long.toString(number));
        JsonObject selector = workload.spec().child("selector").withAt(List.of("matchLabels", label), hash);
        return Metadata.with(Metadata.with(entry, "annotations", annotations), "generation", 1)
                .with("spec", object("selector", selector, "template", labelled(workload.template(), hash)));
    }
}
