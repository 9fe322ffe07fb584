package network.mycelium.component.provider;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentEvent.Type;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.Plan;
import network.mycelium.component.provider.event.Events;
import network.mycelium.component.provider.plan.Draft;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.state.Journal;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;

/// The current [NodeSet], and the one change at a time that replaces it: from [Planner] to [ChangeRunner], told to all
/// by [Events].
///
/// Threading: [#lock] is held while something changes, and never while a listener is called or a bundle is waited for
/// that a source has to send.
final class Changes {
    private final Planner planner;
    private final ChangeRunner runner;
    private final Journal journal;
    private final Runtimes runtimes;
    private final Events events;
    private final LoadPolicies policies = new LoadPolicies();
    private final ReentrantLock lock = new ReentrantLock(true);
    /// Replaced under the lock; read anywhere.
    private volatile NodeSet set;

    private final CurrentChange current = new CurrentChange();

    Changes(Planner planner, ChangeRunner runner, Journal journal, Runtimes runtimes, Events events) {
        this.planner = planner;
        this.runner = runner;
        this.journal = journal;
        this.runtimes = runtimes;
        this.events = events;
        this.set = journal.last();
    }

    ReentrantLock lock() {
        return lock;
    }

    NodeSet set() {
        return set;
    }

    /// Whether bundles are being started or stopped.
    boolean isChanging() {
        return current.isUnderWay();
    }

    CurrentChange current() {
        return current;
    }

    Events events() {
        return events;
    }

    Runtimes runtimes() {
        return runtimes;
    }

    /// Under the lock.
    Draft draft(Change change) throws ComponentException {
        return draft(change, Progress.NONE);
    }

    /// Under the lock.
    ///
    /// @param progress told how far a long resolution is, as are those who wait for the lock
    Draft draft(Change change, Progress progress) throws ComponentException {
        try {
            Draft draft = planner.draft(change, set, runtimes.holders(), text -> {
                System.getLogger(Changes.class.getName()).log(Level.INFO, "{0}: {1}", change.spec(), text);
                current.report(change.spec(), text);
                progress.report(text);
            });
            policies.check(draft);
            return draft;
        } finally {
            current.end();
        }
    }

    LoadPolicies policies() {
        return policies;
    }

    /// Under the lock.
    void carryOut(Draft draft, String cause, Progress progress) throws ComponentException {
        Plan plan = draft.plan();
        try {
            set = runner.run(draft, text -> {
                current.report(plan.component(), text);
                progress.report(text);
            });
        } catch (ComponentException e) {
            events.tell(Type.CHANGE_FAILED, plan.component(), plan.version(), cause, e.getMessage());
            throw e;
        } finally {
            current.end();
        }
        draft.replaced().ifPresent(old -> runtimes.move(old, draft.subject()));
        draft.subject().ifPresent(c -> runtimes.of(c.key()).touch());
        if (plan.change().kind() == Change.Kind.UPDATE && plan.changesNoBundle()) {
            return;
        }
        Type type = switch (plan.change().kind()) {
            case LOAD -> plan.changesNoBundle() ? Type.HELD : Type.LOADED;
            case UNLOAD -> Type.UNLOADED;
            case UPDATE -> Type.UPDATED;
            case ROLLBACK -> Type.ROLLED_BACK;
        };
        String version = plan.change().kind() == Change.Kind.UNLOAD
                ? draft.replaced().orElseThrow().version()
                : plan.version();
        List<String> details = new ArrayList<>();
        draft.replaced()
                .filter(old -> draft.subject().isPresent())
                .ifPresent(old -> details.add("from " + old.version()));
        if (!plan.restart().isEmpty()) {
            details.add("restarted " + String.join(", ", plan.restart()));
        }
        String detail = String.join("; ", details);
        events.tell(type, plan.component(), version, cause, detail);
    }

    /// Another set of the same bundles. Under the lock.
    void replace(NodeSet next) throws ComponentException {
        try {
            journal.append(next);
            set = next;
        } catch (IOException e) {
            throw new ComponentException(Kind.STORAGE, "The journal cannot be written: " + e.getMessage() + ".", e);
        }
    }

    /// Goes back to the version before the component's last update. In the same step of the journal the version that
    /// failed is rejected, so that nobody loads it again unawares. Under the lock.
    void takeBack(ComponentRecord component, String problem, long nowMillis) throws ComponentException {
        NodeSet base = set.rejecting(component, problem, nowMillis);
        var change = new Change(Change.Kind.ROLLBACK, component.key(), Supervisor.CAUSE, false);
        carryOut(planner.draft(change, base, runtimes.holders()), Supervisor.CAUSE, Progress.NONE);
    }

    /// Stops a component for good, and rejects it. Under the lock.
    void quarantine(ComponentRecord component, String problem, long nowMillis) throws ComponentException {
        NodeSet base = set.rejecting(component, problem, nowMillis);
        var unload = new Change(Change.Kind.UNLOAD, component.key(), Supervisor.CAUSE, true);
        Draft draft = planner.draft(unload, base, Map.of());
        set = runner.run(draft.keeping(component.inQuarantine()), Progress.NONE);
        runtimes.of(component.key()).problem(problem);
        events.tell(Type.QUARANTINED, component.name(), component.version(), Supervisor.CAUSE, problem);
    }

    /// Waits for a change that is under way, and lets none begin.
    void close() throws IOException {
        lock.lock();
        try {
            journal.close();
        } finally {
            lock.unlock();
        }
    }
}
