package network.mycelium.capsules.provider.job;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.Lease;
import network.mycelium.node.Fakes;

/// Grants every lease at once.
final class FakeLeases {
    /// The components whose leases are open.
    final List<Object> held = new CopyOnWriteArrayList<>();

    /// Answers `acquireLater`. The fake hands the future on to its caller.
    @SuppressWarnings("FutureReturnValueIgnored")
    Object grant(List<Object> arguments) {
        Object component = arguments.getFirst();
        held.add(component);
        return CompletableFuture.completedFuture(
                Fakes.of(Lease.class, Map.of("close", Fakes.doing(_ -> held.remove(component)))));
    }
}
