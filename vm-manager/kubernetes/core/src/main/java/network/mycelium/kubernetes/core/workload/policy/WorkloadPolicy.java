package network.mycelium.kubernetes.core.workload.policy;

import java.util.List;
import java.util.Optional;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.ingress.IngressRules;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.ObjectRules;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.compile.Claims;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.compile.NamespaceCompiler;
import network.mycelium.kubernetes.core.workload.compile.NetworkRules;
import network.mycelium.kubernetes.core.workload.compile.Quotas;
import network.mycelium.kubernetes.core.workload.field.FieldTable;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// Accepts the writes that the network can run: it applies the field table, the limits of tenants, the quotas and the
/// native rules, and assigns addresses.
public final class WorkloadPolicy implements WritePolicy {
    private final NativeRules rules;

    public WorkloadPolicy(NativeRules rules) {
        this.rules = rules;
    }

    @Override
    public JsonObject admit(Write write, ObjectView view) {
        ObjectKey key = write.key();
        JsonObject stored = write.stored().orElse(JsonObject.EMPTY);
        JsonObject object = Annotations.restored(write.object(), stored);
        if (Annotations.isDerived(stored)) {
            requireUnchanged(key, object, stored);
            return object;
        }
        if (Metadata.isTerminating(stored)) {
            // It is never compiled again, and nothing may keep its finalizers from being removed.
            return object;
        }
        if (key.kind() == Kind.SERVICE) {
            object = new ServiceAllocation(write, view, rules).allocate(object);
        } else if (key.kind() == Kind.PERSISTENT_VOLUME_CLAIM && !object.has("spec", "storageClassName")) {
            object = object.withAt(List.of("spec", "storageClassName"), Claims.LOCAL);
        } else if (key.kind() == Kind.JOB && !object.has("spec", "selector")) {
            object = Workload.of(object).withJobSelector();
        }
        if (key.kind() == Kind.SERVICE || Workload.KINDS.contains(key.kind())) {
            object = admitCompiled(write, object, view);
        } else {
            report(write, review(write, object));
        }
        if (key.kind().isNamespaced()) {
            new Quotas(view, key.namespace()).refusal(object, stored).ifPresent(why -> {
                throw StatusException.forbidden(key, why);
            });
        }
        return object;
    }

    private static Findings review(Write write, JsonObject object) {
        var findings = new Findings();
        FieldTable.review(write.key().kind(), object, findings);
        switch (write.key().kind()) {
            case NETWORK_POLICY -> NetworkRules.review(object, findings);
            case INGRESS -> IngressRules.admit(write);
            case RESOURCE_QUOTA -> Quotas.review(object, findings);
            default -> {}
        }
        return findings;
    }

    private JsonObject admitCompiled(Write write, JsonObject given, ObjectView view) {
        ObjectKey key = write.key();
        boolean hasNewPods = key.kind() != Kind.SERVICE
                && write.stored()
                        .filter(stored -> Workload.of(stored)
                                .pod()
                                .equals(Workload.of(given).pod()))
                        .isEmpty();
        JsonObject object = write.tenant() && hasNewPods ? Annotations.with(given, Annotations.TENANT, "true") : given;
        var compiler = new NamespaceCompiler(view, key.namespace());
        CompiledObject compiled = compiler.compile(object);
        if (write.stored().isPresent()
                && key.kind() != Kind.SERVICE
                && Workload.of(object).runsOnce()) {
            JsonObject job = compiler.compile(write.stored().get()).document().child("job");
            if (hasNewPods || !job.equals(compiled.document().child("job"))) {
                compiled.findings()
                        .refuse(
                                "spec",
                                "Mycelium cannot change the pods, the parallelism or the limits of what runs to completion");
            }
        }
        report(write, compiled.findings());
        // An annotation can disable AppArmor without a change of the pod's spec.
        if (write.tenant()
                && (hasNewPods
                        || key.kind() == Kind.SERVICE
                        || !compiled.document()
                                .child("security")
                                .equals(compiler.compile(write.stored().orElseThrow())
                                        .document()
                                        .child("security")))) {
            TenantLimits.require(compiled);
        }
        requireNative(compiled, write.stored().isEmpty());
        return object;
    }

    private void requireNative(CompiledObject compiled, boolean isNew) {
        ObjectKey key = compiled.key();
        if (isNew
                && rules.signed(compiled.instance())
                        .filter(signed -> !CompiledObject.ownerOf(signed).equals(Optional.of(key)))
                        .isPresent()) {
            throw StatusException.forbidden(
                    key,
                    "the native deployment %s has this name. Choose another one, or undeploy that"
                            .formatted(compiled.instance()));
        }
        // A network without replicated volumes leaves the claim pending, and a claim's class is unknown until it
        // exists.
        if (CompiledObject.volumes(compiled.document())
                        .anyMatch(volume -> volume.text("kind").equals(Claims.REPLICATED))
                || compiled.findings().isBlockedBy(Claims.UNAVAILABLE)) {
            return;
        }
        try {
            rules.validate(compiled.document());
        } catch (IllegalArgumentException e) {
            throw StatusException.invalid(
                    key.kind(),
                    key.name(),
                    List.of(FieldError.forbidden("spec", "its native document is refused: " + e.getMessage())));
        }
    }

    private static void report(Write write, Findings findings) {
        if (!findings.refusals().isEmpty()) {
            throw StatusException.invalid(write.key().kind(), write.key().name(), findings.refusals());
        }
        findings.warnings().forEach(write.warnings());
    }

    private static void requireUnchanged(ObjectKey key, JsonObject object, JsonObject stored) {
        if (!object.child("spec")
                        .equals(ObjectRules.withDefaults(key.kind(), stored).child("spec"))
                || !Metadata.labels(object).equals(Metadata.labels(stored))
                || !Metadata.annotations(object).equals(Metadata.annotations(stored))) {
            throw readOnly(key, stored);
        }
    }

    private static StatusException readOnly(ObjectKey key, JsonObject stored) {
        return StatusException.forbidden(
                key,
                Annotations.of(stored, Annotations.DERIVED).equals(Annotations.NATIVE)
                        ? "it shows a native deployment, and is read-only. Use mycelium deploy, scale or undeploy"
                        : "Mycelium derives it from its workload. Change that instead");
    }

    @Override
    public void admitDeletion(JsonObject stored, ObjectView view) {
        ObjectKey key = ObjectKey.of(stored);
        if (Annotations.of(stored, Annotations.DERIVED).equals(Annotations.NATIVE)) {
            throw readOnly(key, stored);
        }
        String user = Annotations.of(stored, Annotations.WORKLOAD);
        String set = user.replaceFirst("^StatefulSet/", "");
        if (!set.equals(user)
                && view.get(new ObjectKey(Kind.STATEFUL_SET, key.namespace(), set))
                        .filter(each -> !Metadata.isTerminating(each))
                        .isPresent()) {
            throw StatusException.forbidden(
                    key,
                    "%s still has this volume. Delete that first, or start one replica empty with mycelium volume choose --empty"
                            .formatted(user));
        }
    }
}
