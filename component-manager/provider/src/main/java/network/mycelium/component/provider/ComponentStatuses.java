package network.mycelium.component.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.component.ComponentProgress;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.ComponentStatus.State;
import network.mycelium.component.provider.readiness.Verdict;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.Rejected;

/// Combines the journal, the leases and the readiness of each component into its status. Thread-safe.
record ComponentStatuses(Changes changes, ComponentRecovery recovery, Supplier<List<ComponentProgress>> progress) {
    List<ComponentStatus> components() {
        NodeSet current = changes.set();
        return current.components().values().stream()
                .map(c -> status(c, current))
                .toList();
    }

    private ComponentStatus status(ComponentRecord c, NodeSet current) {
        ComponentRuntime runtime = changes.runtimes().of(c.key());
        List<String> holders = new ArrayList<>(c.wishes());
        holders.addAll(runtime.holders());
        Verdict verdict = recovery.status(c);
        String problem = c.quarantined()
                ? Optional.ofNullable(current.rejected().get(c.root()))
                        .map(Rejected::problem)
                        .orElse("")
                : verdict.problem();
        State state = c.quarantined() ? State.QUARANTINED : verdict.state();
        for (ComponentProgress work : progress.get()) {
            var pending =
                    state == State.ACTIVE ? work.pending(c.name(), c.version()).orElse(null) : null;
            if (pending != null) {
                state = pending.failed() ? State.FAILED : State.STARTING;
                problem = pending.detail();
            }
        }
        return new ComponentStatus(
                c.name(),
                c.version(),
                state,
                problem,
                holders,
                current.components().values().stream()
                        .filter(o -> !o.key().equals(c.key()) && o.bundles().contains(c.root()))
                        .map(ComponentRecord::key)
                        .toList(),
                c.bundles().stream().map(current::id).toList(),
                c.previousVersion(),
                c.pinned(),
                runtime.restarts(),
                holders.isEmpty() ? runtime.idleSince() : 0,
                current.rejected().values().stream()
                        .filter(r -> r.component().equals(c.name()))
                        .map(r -> new ComponentStatus.Rejected(r.version(), r.sha256(), r.problem(), r.atMillis()))
                        .toList());
    }
}
