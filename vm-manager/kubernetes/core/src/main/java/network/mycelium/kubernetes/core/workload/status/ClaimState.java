package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.type.Quantity;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.compile.Claims;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// Derives the status of a PersistentVolumeClaim. A `local` claim is bound at once, because its volume is created with
/// its first pod. A `replicated` one is bound when a signed document has its volume.
///
/// @param workloads what is known of each workload of the namespace, by `KIND/NAME`
record ClaimState(DerivedState state, Map<String, Observation> workloads) {
    void derive(JsonObject claim) {
        String user = Claims.user(claim, state.view);
        Optional<Observation> seen = Optional.ofNullable(workloads.get(user));
        String source = Claims.source(claim);
        Optional<JsonObject> volume = seen.flatMap(Observation::deployed).stream()
                .flatMap(present -> CompiledObject.volumes(present.signed()))
                .filter(each -> each.text("source").equals(source))
                .findFirst();
        boolean wasBound = claim.text("status", "phase").equals("Bound");
        if (Claims.isReplicated(claim) && volume.isEmpty()) {
            if (!wasBound) {
                pending(claim, seen.flatMap(Observation::obstacle));
            }
            return;
        }
        Object size = claim.at("spec", "resources", "requests", "storage");
        JsonObject status = object(
                "phase", "Bound",
                "accessModes", claim.at("spec", "accessModes"),
                "capacity",
                        object(
                                "storage",
                                Claims.isReplicated(claim)
                                        ? volume.orElseThrow().number("sizeGiB") + "Gi"
                                        : trueSize(claim, user)
                                                .orElse(claim.child("status", "capacity")
                                                        .getOrDefault("storage", size))));
        state.edit(
                claim,
                current -> Annotations.with(current, Annotations.WORKLOAD, user)
                        .withAt(List.of("spec", "volumeName"), source)
                        .with("status", status));
    }

    /// Empty until a node has reported the volume. It is the request itself, in its notation, if the node has met that.
    private Optional<Object> trueSize(JsonObject claim, String user) {
        String name = Metadata.name(claim);
        String volume = Claims.source(claim) + (user.isEmpty() ? "" : "/" + name.substring(name.lastIndexOf('-') + 1));
        return workloads.entrySet().stream()
                .filter(each -> user.isEmpty() || each.getKey().equals(user))
                .flatMap(each -> each.getValue().deployed().stream())
                .flatMap(deployed -> Stream.ofNullable(deployed.volumeSizes().get(volume)))
                .findFirst()
                .map(bytes -> bytes == Claims.sizeMiB(claim) << 20
                        ? claim.at("spec", "resources", "requests", "storage")
                        : new Quantity(BigDecimal.valueOf(bytes), Quantity.Notation.BINARY).toString());
    }

    private void pending(JsonObject claim, Optional<Findings.Obstacle> obstacle) {
        Optional<Findings.Obstacle> why =
                obstacle.map(each -> new Findings.Obstacle("ProvisioningFailed", each.message()));
        state.warn(claim, why);
        if (why.isEmpty()) {
            state.event(
                    claim, "Normal", "WaitForFirstConsumer", "waiting for first consumer to be created before binding");
        }
        JsonObject status = object(
                "phase",
                "Pending",
                "conditions",
                new Conditions(claim, state.now)
                        .obstacle(why, "ProvisioningFailed")
                        .list());
        state.edit(claim, current -> current.with("status", status));
    }
}
