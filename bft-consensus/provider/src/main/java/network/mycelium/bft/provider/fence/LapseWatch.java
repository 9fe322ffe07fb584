package network.mycelium.bft.provider.fence;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Ledger.Grant;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Operation.Lapse;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.component.fence.FenceTerm;

/// Says, as a validator, which fences had no sign of their holders for a term. One thread at a time.
public final class LapseWatch {
    private record Sign(long since, long seen) {}

    private final Function<Operation, CompletableFuture<Outcome>> requests;
    private final FenceTerm term;
    private final LongSupplier nanos;
    private final Map<String, Sign> signs = new HashMap<>();

    /// @param nanos a clock that only grows
    public LapseWatch(Function<Operation, CompletableFuture<Outcome>> requests, FenceTerm term, LongSupplier nanos) {
        this.requests = requests;
        this.term = term;
        this.nanos = nanos;
    }

    public void look(Ledger ledger) {
        Set<String> held = new HashSet<>();
        for (Grant grant : ledger.fences()) {
            held.add(grant.fence());
            Sign last = signs.get(grant.fence());
            if (last == null || last.since() != grant.since()) {
                signs.put(grant.fence(), new Sign(grant.since(), nanos.getAsLong()));
            } else if (nanos.getAsLong() - last.seen() >= termOf(grant).toNanos()) {
                // Said again after another term, should it get lost.
                signs.put(grant.fence(), new Sign(grant.since(), nanos.getAsLong()));
                var _ = requests.apply(new Lapse(grant.fence(), grant.since()));
            }
        }
        signs.keySet().retainAll(held);
    }

    /// The grant without a holder is the quiet period. It outlasts the leases that a slow primary spore has lengthened.
    private Duration termOf(Grant grant) {
        return grant.holder().isEmpty() ? term.longest() : term.get();
    }
}
