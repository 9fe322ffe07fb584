package network.mycelium.kubernetes.core.workload;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectView;

/// An object that runs pods.
public record Workload(ObjectKey key, JsonObject object) {
    public static final List<Kind> KINDS =
            List.of(Kind.POD, Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET, Kind.JOB, Kind.CRON_JOB);
    /// By which objects get what is scarce: the oldest first.
    public static final Comparator<JsonObject> BY_AGE = Comparator.comparing(
                    (JsonObject object) -> object.text("metadata", "creationTimestamp"))
            .thenComparing(Metadata::uid);

    private static final int HASH_DIGITS = 10;

    public static Workload of(JsonObject object) {
        return new Workload(ObjectKey.of(object), object);
    }

    /// Those that users wrote and have not deleted, the oldest first.
    public static List<Workload> all(ObjectView view, String namespace) {
        return KINDS.stream()
                .flatMap(kind -> view.list(kind, namespace).stream())
                .filter(object -> !Annotations.isDerived(object) && !Metadata.isTerminating(object))
                .sorted(BY_AGE)
                .map(Workload::of)
                .toList();
    }

    public Kind kind() {
        return key.kind();
    }

    /// Its `spec`, or that of a CronJob's jobs.
    public JsonObject spec() {
        return kind() == Kind.CRON_JOB ? object.child("spec", "jobTemplate", "spec") : object.child("spec");
    }

    /// An object with the `metadata` and the `spec` of its pods.
    public JsonObject template() {
        return kind() == Kind.POD ? object : spec().child("template");
    }

    public JsonObject pod() {
        return template().child("spec");
    }

    /// The path of [#pod], for errors.
    public String podPath() {
        return switch (kind()) {
            case POD -> "spec";
            case CRON_JOB -> "spec.jobTemplate.spec.template.spec";
            default -> "spec.template.spec";
        };
    }

    /// The init containers, then the containers.
    public List<JsonObject> containers() {
        return Stream.concat(pod().children("initContainers").stream(), pod().children("containers").stream())
                .toList();
    }

    /// Those of its pods.
    public Map<String, String> labels() {
        return Metadata.labels(template());
    }

    /// Changes whenever its pods have to be replaced.
    public String templateHash() {
        return NativeNames.hash(kind() == Kind.POD ? pod() : template(), HASH_DIGITS);
    }

    /// Whether it is a native job.
    public boolean runsToCompletion() {
        return kind() == Kind.CRON_JOB || runsOnce();
    }

    /// Whether it is a native job that must not be started a second time.
    public boolean runsOnce() {
        return kind() == Kind.JOB
                || kind() == Kind.POD && Set.of("Never", "OnFailure").contains(pod().text("restartPolicy"));
    }

    /// Whether its status says that it has ended for good.
    public boolean isFinished() {
        return kind() == Kind.POD
                ? runsOnce() && Set.of("Succeeded", "Failed").contains(object.text("status", "phase"))
                : finishTime().isPresent();
    }

    /// When a Job completed or failed.
    public Optional<Instant> finishTime() {
        return object.children("status", "conditions").stream()
                .filter(each -> Set.of("Complete", "Failed").contains(each.text("type")))
                .filter(each -> each.text("status").equals("True") && each.has("lastTransitionTime"))
                .map(each -> Instant.parse(each.text("lastTransitionTime")))
                .findFirst();
    }

    /// How many pods it runs at once; for a DaemonSet, on each node.
    public long replicas() {
        return switch (kind()) {
            case DEPLOYMENT, STATEFUL_SET -> number(spec(), "replicas", 1);
            case JOB, CRON_JOB -> {
                long parallelism = number(spec(), "parallelism", 1);
                boolean isSuspended = spec().isTrue("suspend") || object.isTrue("spec", "suspend");
                yield isSuspended ? 0 : Math.min(parallelism, number(spec(), "completions", parallelism));
            }
            default -> 1;
        };
    }

    /// A Job with the selector and the pod labels that Kubernetes generates.
    public JsonObject withJobSelector() {
        String uid = Metadata.uid(object);
        Map<String, String> labels = labels();
        for (String prefix : List.of("", "batch.kubernetes.io/")) {
            labels.put(prefix + "controller-uid", uid);
            labels.put(prefix + "job-name", key.name());
        }
        return object.withAt(List.of("spec", "template", "metadata", "labels"), labels)
                .withAt(List.of("spec", "selector", "matchLabels"), Map.of("batch.kubernetes.io/controller-uid", uid));
    }

    /// A field whose default is not 0.
    public static long number(JsonObject object, String field, long otherwise) {
        return object.get(field) instanceof Long number ? number : otherwise;
    }
}
