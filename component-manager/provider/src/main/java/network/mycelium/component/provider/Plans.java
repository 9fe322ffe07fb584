package network.mycelium.component.provider;

import java.util.List;
import java.util.Map;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.Plan;
import network.mycelium.component.provider.plan.Draft;

/// Plans changes, and runs a plan only if it still describes what would happen. Thread-safe.
final class Plans {
    private final Changes changes;
    private final Preparation preparation;
    /// The last plan, so that it need not be resolved again. Guarded by the lock.
    private Draft lastDraft;
    /// The leases that it was made with. An unload is planned again if they changed.
    private Map<String, List<String>> lastHolders;

    Plans(Changes changes, Preparation preparation) {
        this.changes = changes;
        this.preparation = preparation;
    }

    Plan plan(Change change, Progress progress) throws ComponentException {
        changes.lock().lock();
        try {
            Draft draft = changes.draft(change, progress);
            lastDraft = draft;
            lastHolders = changes.runtimes().holders();
            return draft.plan();
        } finally {
            changes.lock().unlock();
        }
    }

    void run(Plan plan, Progress progress) throws ComponentException {
        Draft draft;
        changes.lock().lock();
        try {
            if (plan.generation() != changes.set().generation()) {
                throw new ComponentException(
                        Kind.STALE,
                        "Something else changed since this was planned (%d is now %d). Plan again."
                                .formatted(plan.generation(), changes.set().generation()));
            }
            draft = draft(plan);
            if (preparation.isDone(draft)) {
                changes.carryOut(draft, plan.change().holder(), progress);
                return;
            }
        } finally {
            changes.lock().unlock();
        }
        // Without the lock, so that other changes continue during the download.
        try (var held = preparation.await(draft, progress)) {
            changes.lock().lock();
            try {
                changes.carryOut(draft(plan), plan.change().holder(), progress);
            } finally {
                changes.lock().unlock();
            }
        }
    }

    /// The plan as it is to be carried out now. Under the lock.
    private Draft draft(Plan plan) throws ComponentException {
        Draft shown = lastDraft;
        boolean current = shown != null
                && shown.plan() == plan
                && plan.generation() == changes.set().generation()
                && (plan.change().kind() != Change.Kind.UNLOAD
                        || lastHolders.equals(changes.runtimes().holders()));
        Draft draft = current ? shown : changes.draft(plan.change());
        if (!draft.plan().install().equals(plan.install())
                || !draft.plan().stop().equals(plan.stop())
                || !draft.plan().restart().equals(plan.restart())) {
            throw new ComponentException(
                    Kind.STALE, "The indexes, or what runs, changed since this was planned. Plan again.");
        }
        return draft;
    }
}
