package network.mycelium.component.provider;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.LoadPolicy;
import network.mycelium.component.LoadPolicy.Candidate;
import network.mycelium.component.provider.plan.Draft;
import network.mycelium.repository.BundleRef;

/// Asks every [LoadPolicy] that there is about what a change would add.
final class LoadPolicies {
    private final List<LoadPolicy> policies = new CopyOnWriteArrayList<>();

    private volatile Optional<OwnerVeto> veto = Optional.empty();

    void follow(OwnerVeto owner) {
        veto = Optional.of(owner);
    }

    void add(LoadPolicy policy) {
        policies.add(policy);
    }

    void remove(LoadPolicy policy) {
        policies.remove(policy);
    }

    /// @throws ComponentException REFUSED with the first objection
    void check(Draft draft) throws ComponentException {
        if (draft.plan().change().kind() == Change.Kind.ROLLBACK) {
            return;
        }
        String component = draft.plan().component() + " " + draft.plan().version();
        if (draft.plan().change().kind() != Change.Kind.UNLOAD) {
            List<String> digests =
                    draft.install().stream().map(BundleRef::sha256).toList();
            refuse(component, veto.flatMap(owner -> owner.objection(draft.plan().component(), digests)));
        }
        for (BundleRef bundle : draft.install()) {
            var candidate = new Candidate(component, bundle.id(), bundle.publisher());
            for (LoadPolicy policy : policies) {
                refuse(component, objection(policy, candidate));
            }
        }
    }

    private static void refuse(String component, Optional<String> objection) throws ComponentException {
        if (objection.isPresent()) {
            throw new ComponentException(
                    Kind.REFUSED, "%s may not be loaded: %s.".formatted(component, objection.get()));
        }
    }

    private static Optional<String> objection(LoadPolicy policy, Candidate candidate) {
        try {
            return policy.objection(candidate);
        } catch (RuntimeException | LinkageError e) {
            return Optional.of(
                    "the policy %s failed: %s".formatted(policy.getClass().getName(), e));
        }
    }
}
