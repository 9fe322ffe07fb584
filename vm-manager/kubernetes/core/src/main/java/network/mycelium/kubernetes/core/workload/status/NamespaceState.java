package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.ObjectRules;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.compile.Quotas;
import network.mycelium.kubernetes.core.workload.sign.NativeDeployment;

/// Derives all that the store should show of one namespace.
public record NamespaceState(DerivedState state, String namespace) {
    private static final String NATIVE_LABEL = Annotations.PREFIX + "deployment";

    /// An object that a user wrote, and its native side.
    public record Observed(CompiledObject compiled, Observation seen) {}

    /// Whether a deployment that no object was compiled to appears as a Deployment.
    public static boolean isShown(NativeDeployment deployment) {
        JsonObject signed = deployment.signed();
        return CompiledObject.ownerOf(signed).isEmpty()
                && !signed.has("job")
                && !signed.has("machine")
                && !signed.text("kind").equals("service");
    }

    /// @param natives the deployments to show read-only
    public void derive(List<Observed> objects, List<Observation> natives) {
        Map<String, Observation> workloads = new HashMap<>();
        for (Observed each : objects) {
            state.warn(each.compiled().source(), each.seen().obstacle());
            if (each.compiled().key().kind() != Kind.SERVICE) {
                workloads.put(NativeNames.workload(each.compiled().key()), each.seen());
                deriveWorkload(each.compiled(), each.seen());
            }
        }
        natives.forEach(this::show);
        List<JsonObject> pods = pods();
        objects.stream()
                .filter(each -> each.compiled().key().kind() == Kind.SERVICE)
                .forEach(each -> new ServiceState(state, each.compiled(), each.seen()).derive(pods));
        state.view.list(Kind.PERSISTENT_VOLUME_CLAIM, namespace).forEach(new ClaimState(state, workloads)::derive);
        var quotas = new Quotas(state.view, namespace);
        for (JsonObject quota : state.view.list(Kind.RESOURCE_QUOTA, namespace)) {
            JsonObject status = quotas.status(quota);
            state.edit(quota, current -> current.with("status", status));
        }
    }

    private void deriveWorkload(CompiledObject compiled, Observation seen) {
        Workload workload = Workload.of(compiled.source());
        switch (workload.kind()) {
            case DEPLOYMENT -> new DeploymentState(state, workload, seen).derive();
            case STATEFUL_SET, DAEMON_SET -> new SetState(state, compiled, seen).derive();
            case JOB -> new JobState(state, workload, seen).deriveJob();
            case CRON_JOB -> new JobState(state, workload, seen).deriveCronJob();
            default -> {
                if (workload.runsOnce()) {
                    new JobState(state, workload, seen).derivePod();
                } else {
                    PodObjects.update(
                            state, new ReplicaPods(workload, seen).all().getFirst(), workload.object());
                }
            }
        }
    }

    /// As they are about to be stored.
    private List<JsonObject> pods() {
        Stream<JsonObject> derived = state.objects().values().stream()
                .filter(object -> object.text("kind").equals("Pod"));
        Stream<JsonObject> written = state.edits().entrySet().stream()
                .filter(edit -> edit.getKey().kind() == Kind.POD)
                .flatMap(edit -> state.view.get(edit.getKey()).map(edit.getValue()).stream());
        return Stream.concat(derived, written).toList();
    }

    /// It shows names and images only. A Deployment that a user wrote keeps its name.
    private void show(Observation seen) {
        NativeDeployment deployment = seen.deployed().orElseThrow();
        JsonObject document = deployment.standing();
        String name = document.text("name");
        Map<String, String> labels = document.pairs("labels");
        labels.put(NATIVE_LABEL, name);
        List<JsonObject> containers = Stream.concat(Stream.of(document), document.children("sidecars").stream())
                .map(each -> object("name", each.get("name"), "image", each.get("image")))
                .toList();
        JsonObject spec = object(
                "replicas", deployment.desired(),
                "revisionHistoryLimit", 0,
                "selector", object("matchLabels", object(NATIVE_LABEL, name)),
                "template", object("metadata", object("labels", labels), "spec", object("containers", containers)));
        JsonObject object = Metadata.with(Kind.DEPLOYMENT.newObject(namespace, name), "labels", labels)
                .with("spec", spec);
        object = Metadata.with(object, "uid", DerivedState.uid(deployment.instance() + document.text("uid")));
        object = Metadata.with(object, "generation", Math.max(1, deployment.revision()));
        object = ObjectRules.withDefaults(
                Kind.DEPLOYMENT, Annotations.with(object, Annotations.DERIVED, Annotations.NATIVE));
        if (state.put(object)) {
            new DeploymentState(state, Workload.of(object), seen).derive();
        }
    }
}
