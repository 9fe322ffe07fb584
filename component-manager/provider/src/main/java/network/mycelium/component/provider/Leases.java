package network.mycelium.component.provider;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentEvent.Type;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.Lease;
import network.mycelium.component.provider.plan.Draft;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;

/// Grants leases on components, and loads a component for its first lease. Thread-safe.
final class Leases implements AutoCloseable {
    /// How often other changes may overtake a lease that is being prepared. After that it blocks them.
    private static final int FREE_TRIES = 3;

    private final Changes changes;
    private final Preparation preparation;
    private final Runnable released;
    /// Waits for the leases of callers that must not block.
    private final ExecutorService waiting = Executors.newVirtualThreadPerTaskExecutor();

    /// @param released called after a lease has ended
    Leases(Changes changes, Preparation preparation, Runnable released) {
        this.changes = changes;
        this.preparation = preparation;
        this.released = released;
    }

    Lease acquire(String spec, String holder) throws ComponentException {
        var change = new Change(Change.Kind.LOAD, spec, "", false);
        Draft draft = null;
        for (int tries = 0; ; tries++) {
            changes.lock().lock();
            try {
                if (draft == null || draft.plan().generation() != changes.set().generation()) {
                    draft = changes.draft(change);
                }
                if (tries == FREE_TRIES || preparation.isDone(draft)) {
                    return lease(draft, holder);
                }
            } finally {
                changes.lock().unlock();
            }
            preparation.await(draft, Progress.NONE).close();
        }
    }

    CompletableFuture<Lease> acquireLater(String spec, String holder) {
        var later = new CompletableFuture<Lease>();
        waiting.execute(() -> {
            try {
                Lease lease = later.isDone() ? null : acquire(spec, holder);
                if (lease != null && !later.complete(lease)) {
                    lease.close();
                }
            } catch (ComponentException | RuntimeException e) {
                later.completeExceptionally(e);
            }
        });
        return later;
    }

    private Lease lease(Draft draft, String holder) throws ComponentException {
        String key = draft.subject().orElseThrow().key();
        if (!draft.plan().changesNoBundle() || !changes.set().components().containsKey(key)) {
            changes.carryOut(draft, holder, Progress.NONE);
        }
        ComponentRecord component = changes.set().components().get(key);
        var lease = new HeldLease(changes.runtimes().of(key), component, holder);
        changes.runtimes().of(key).add(lease);
        changes.events().tell(Type.HELD, component.name(), component.version(), holder, "");
        return lease;
    }

    /// Stops waiting for leases. Granted leases stay.
    @Override
    public void close() {
        waiting.shutdownNow();
    }

    private final class HeldLease implements Lease {
        private final ComponentRuntime runtime;
        private final String component;
        private final String version;
        private final String holder;
        private boolean closed;

        HeldLease(ComponentRuntime runtime, ComponentRecord component, String holder) {
            this.runtime = runtime;
            this.component = component.name();
            this.version = component.version();
            this.holder = holder;
        }

        @Override
        public String component() {
            return component;
        }

        @Override
        public String version() {
            return version;
        }

        @Override
        public String holder() {
            return holder;
        }

        @Override
        public synchronized void close() {
            if (!closed) {
                closed = true;
                runtime.remove(this);
                changes.events().tell(Type.RELEASED, component, version, holder, "");
                released.run();
            }
        }
    }
}
