package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;

import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.Samples;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.compile.NamespaceCompiler;

/// Writes objects as a user does, and compiles them without a controller. The native reader checks each document.
final class Compiled {
    final SimulatedCluster cluster = new SimulatedCluster();

    /// @param changes a merge patch for a minimal object of the kind, in YAML's flow style
    JsonObject create(Kind kind, String changes) {
        return create(changed(minimal(kind), changes));
    }

    JsonObject create(JsonObject object) {
        return cluster.api.create(Kind.of(object).orElseThrow(), Metadata.namespace(object), object, cluster.options());
    }

    /// Changes the object `web`.
    JsonObject patch(Kind kind, String changes) {
        cluster.patch(kind, "web", fields(changes).toString());
        return cluster.get(kind, "web");
    }

    CompiledObject of(JsonObject stored) {
        return new NamespaceCompiler(cluster.store, Metadata.namespace(stored)).compile(stored);
    }

    /// Creates the object `web` with further fields in its `spec`.
    CompiledObject spec(Kind kind, String spec) {
        return of(create(withSpec(kind, spec)));
    }

    /// Creates the Deployment `web` with further fields in its pod and in its container `a`.
    CompiledObject deployment(String pod, String container) {
        return of(create(workload(Kind.DEPLOYMENT, pod, container)));
    }

    static JsonObject workload(Kind kind, String pod, String container) {
        JsonObject object = minimal(kind);
        var workload = Workload.of(object);
        JsonObject spec = changed(workload.pod().with("containers", List.of(Samples.container(container))), pod);
        return object.withAt(List.of(workload.podPath().split("\\.", -1)), spec);
    }

    /// The variables or files that a projection gives its container.
    static JsonObject projected(CompiledObject compiled, int index) {
        JsonObject projection =
                compiled.document().children("setup", "projections").get(index);
        return JsonObject.parse(compiled.values().get(projection.text("secret")));
    }

    /// `REASON: MESSAGE`, or empty if its pods can start.
    static String obstacle(CompiledObject compiled) {
        return compiled.findings()
                .obstacle()
                .map(why -> why.reason() + ": " + why.message())
                .orElse("");
    }
}
