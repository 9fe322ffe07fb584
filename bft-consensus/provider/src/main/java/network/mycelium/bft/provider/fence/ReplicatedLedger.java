package network.mycelium.bft.provider.fence;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Outcome;

/// The validators' ledger, as this node follows it.
public interface ReplicatedLedger {
    /// Empty while consensus is unavailable.
    Optional<Ledger> ledger();

    /// Why consensus is unavailable.
    String why();

    CompletableFuture<Outcome> submit(Operation operation);
}
