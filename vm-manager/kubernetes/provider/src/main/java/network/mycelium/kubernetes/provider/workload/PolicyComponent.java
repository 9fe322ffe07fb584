package network.mycelium.kubernetes.provider.workload;

import java.util.Optional;
import network.mycelium.containers.Deployments;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.policy.NativeRules;
import network.mycelium.kubernetes.core.workload.policy.WorkloadPolicy;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The [WritePolicy] of a node. Objects other than workloads and Services can be written while `containers` is absent.
@Component(service = WritePolicy.class)
public final class PolicyComponent implements WritePolicy, NativeRules {
    private final WorkloadPolicy policy = new WorkloadPolicy(this);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Deployments deployments;

    @Override
    public JsonObject admit(Write write, ObjectView view) {
        return policy.admit(write, view);
    }

    @Override
    public void admitDeletion(JsonObject stored, ObjectView view) {
        policy.admitDeletion(stored, view);
    }

    private Deployments deployments() {
        Deployments present = deployments;
        if (present == null) {
            throw StatusException.unavailable(
                    "the component containers is not running on this node; see `mycelium component list`");
        }
        return present;
    }

    @Override
    public void validate(JsonObject document) {
        deployments().validate(document.toString());
    }

    @Override
    public String addressOf(String instance) {
        return deployments().addressOf(instance);
    }

    @Override
    public Optional<JsonObject> signed(String instance) {
        return deployments().get(instance).map(status -> JsonObject.parse(status.signedDocument()));
    }
}
