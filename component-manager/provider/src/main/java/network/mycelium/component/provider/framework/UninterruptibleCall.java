package network.mycelium.component.provider.framework;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Runs what must not end half-way on a thread that nobody interrupts. Who asked for it may be interrupted meanwhile,
/// perhaps by the very bundle that goes: the thread waits all the same, and stays interrupted.
final class UninterruptibleCall {
    private UninterruptibleCall() {}

    static <T> T run(String name, Supplier<T> call) {
        return CompletableFuture.supplyAsync(
                        call, task -> Thread.ofPlatform().daemon().name(name).start(task))
                .join();
    }
}
