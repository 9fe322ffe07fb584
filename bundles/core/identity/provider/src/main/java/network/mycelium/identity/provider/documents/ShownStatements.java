package network.mycelium.identity.provider.documents;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.provider.view.MemberView;

/// The statements that listeners last saw in effect, and how the store differs from them. While the store waits for a
/// charter or a list, readers see these statements. The caller holds the lock of the store.
final class ShownStatements {
    private final DocumentStore store;
    private final DocumentArchive archive;
    private final FallenStatements fallen;
    private final InstantSource clock;
    private final Map<Register, Held> shown = new HashMap<>();
    /// Whether the charter has changed since the last call of [#changes].
    private boolean charterChanged;

    ShownStatements(DocumentStore store, DocumentArchive archive, FallenStatements fallen, InstantSource clock) {
        this.store = store;
        this.archive = archive;
        this.fallen = fallen;
        this.clock = clock;
        store.holding().all().forEach(held -> shown.put(held.statement().register(), held));
    }

    /// Notes whether a document or a pin has changed the charter.
    void noteCharter(boolean changed) {
        charterChanged |= changed;
    }

    /// The statements that took effect or ended since the last call. Records those that a charter invalidated.
    List<Statement> changes() {
        // Report nothing until the store is complete, because most statements will be in effect again.
        if (isWaiting()) {
            return List.of();
        }
        archive.judge();
        Holding holding = store.holding();
        DocumentStore.Changes since = store.takeChanges();
        Set<Register> registers = new TreeSet<>(since.registers());
        if (since.all()) {
            registers.addAll(shown.keySet());
            holding.all().forEach(held -> registers.add(held.statement().register()));
        }
        List<Statement> changes = new ArrayList<>();
        List<Held> fell = new ArrayList<>();
        for (Register register : registers) {
            Optional<Held> holds = holding.holds(register);
            Held before = holds.isPresent() ? shown.put(register, holds.get()) : shown.remove(register);
            if (holds.isEmpty() && before != null) {
                fell.add(before);
                changes.add(MemberView.statement(before));
            } else if (holds.filter(held -> before == null || !held.document().equals(before.document()))
                    .isPresent()) {
                changes.add(MemberView.statement(holds.get()));
            }
        }
        if (charterChanged) {
            fallen.add(fell.stream().filter(Held::isObject).toList(), clock.millis());
            charterChanged = false;
        } else {
            fallen.forget(fell);
        }
        return changes;
    }

    /// Whether the pinned charter, or a list that the charter names, has not arrived yet.
    boolean isWaiting() {
        Holding holding = store.holding();
        return holding.missingPin().isPresent() || !holding.missingLists().isEmpty();
    }

    List<Statement> of(String kind, long now) {
        if (!isWaiting()) {
            return new MemberView(store.holding(), now).of(kind);
        }
        return shown.values().stream()
                .filter(held -> held.statement().kind().equals(kind) && !Holding.expired(held, now))
                .sorted(Comparator.comparing(held -> held.statement().register()))
                .map(MemberView::statement)
                .toList();
    }

    Optional<Statement> find(Register register, long now) {
        if (!isWaiting()) {
            return new MemberView(store.holding(), now).find(register);
        }
        return Optional.ofNullable(shown.get(register))
                .filter(held -> !Holding.expired(held, now))
                .map(MemberView::statement);
    }

    List<FallenStatements.Fallen> fallen() {
        return fallen.all(store.holding());
    }
}
