package network.mycelium.kubernetes.core.workload.compile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.Workload;
/// Compiles the objects of one namespace into native documents. The same objects always give the same documents.

public final class NamespaceCompiler {
    /// The reason of the obstacle of a workload that must not grow.
    public static final String QUOTA = "ExceededQuota";

    private final ObjectView view;
    private final String namespace;
    private final NetworkRules rules;

    public NamespaceCompiler(ObjectView view, String namespace) {
        this.view = view;
        this.namespace = namespace;
        this.rules = new NetworkRules(view, namespace);
    }

    /// Its Services, then its workloads.
    ///
    /// @param signed gives the document of a deployment by its name, or an empty object
    public List<CompiledObject> compileAll(Function<String, JsonObject> signed) {
        List<Workload> workloads = Workload.all(view, namespace);
        Map<ObjectKey, String> excesses = new Quotas(view, namespace).excesses(workloads);
        List<CompiledObject> all = new ArrayList<>();
        for (JsonObject service : view.list(Kind.SERVICE, namespace)) {
            if (!Metadata.isTerminating(service)) {
                all.add(new ServiceCompiler(service, workloads, view, rules).compile());
            }
        }
        for (Workload workload : workloads) {
            all.add(compile(workload, signed.apply(NativeNames.instance(workload.key()))));
            if (excesses.containsKey(workload.key())) {
                all.getLast().findings().block(QUOTA, excesses.get(workload.key()));
            }
        }
        return all;
    }

    /// A Service or a workload that need not be stored.
    public CompiledObject compile(JsonObject object) {
        return ObjectKey.of(object).kind() == Kind.SERVICE
                ? new ServiceCompiler(object, Workload.all(view, namespace), view, rules).compile()
                : compile(Workload.of(object), JsonObject.EMPTY);
    }

    private CompiledObject compile(Workload workload, JsonObject signed) {
        boolean isOwn = signed.text(CompiledObject.OWNER, "uid").equals(Metadata.uid(workload.object()));
        return new WorkloadCompiler(new Compilation(workload, view, isOwn ? signed : JsonObject.EMPTY), rules)
                .compile();
    }
}
