package network.mycelium.capsules.wasm;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.runner.SharedCapacity;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;
import network.mycelium.support.sandbox.SandboxedJvm.Limits;

/// The memory of one compiler. It uses that of the job, which waits for it, and reserves the rest.
///
/// What a module needs depends on its code, so a compiler gets less than its full heap if no more is free.
final class CompilerMemory implements AutoCloseable {
    private static final long MIN_HEAP_BYTES = 32L << 20;
    private static final long MAX_HEAP_BYTES = 4L << 30;
    private static final long MILLI_CPUS = 1000;

    private final long bytes;
    private final long wanted;
    private final Optional<SharedCapacity> shared;
    private final Optional<Reservation> reservation;

    /// The module may compile on a node with more free memory. This node is not faulty.
    static final class ShortageException extends IOException {
        private static final long serialVersionUID = 1;

        ShortageException(long available) {
            super(("Compiling the module takes more than the %s of memory that this node has for it. Strip the module,"
                            + " or run it on a node with more free memory.")
                    .formatted(Sizes.text(available)));
        }
    }

    /// @param jobBytes the job's memory limit, which the caller has reserved
    /// @param shared the most that the compiler gets, for another member's job
    /// @throws ShortageException if the compiler could not even hold the module
    CompilerMemory(Resources resources, long moduleBytes, long jobBytes, Optional<SharedCapacity> shared)
            throws ShortageException {
        this.shared = shared;
        wanted = WorkerPool.OVERHEAD_BYTES + Math.min((256L << 20) + 400 * moduleBytes, MAX_HEAP_BYTES);
        long most = Math.min(wanted, shared.map(SharedCapacity::memoryBytes).orElse(wanted));
        long own = Math.min(jobBytes, most);
        long more = Math.min(most - own, resources.usage().get(Resource.MEMORY).free());
        reservation = more > 0 ? reserve(resources, more) : Optional.empty();
        bytes = own + (reservation.isPresent() ? more : 0);
        if (bytes < WorkerPool.OVERHEAD_BYTES + MIN_HEAP_BYTES + 4 * moduleBytes) {
            close();
            throw new ShortageException(bytes);
        }
    }

    /// Fails if another has reserved the memory meanwhile.
    private static Optional<Reservation> reserve(Resources resources, long bytes) {
        try {
            return Optional.of(resources.reserve("Wasm compiler", Map.of(Resource.MEMORY, bytes)));
        } catch (ResourcesException _) {
            return Optional.empty();
        }
    }

    Limits limits() {
        return new Limits(
                bytes - WorkerPool.OVERHEAD_BYTES,
                bytes,
                Math.min(MILLI_CPUS, shared.map(SharedCapacity::milliCpus).orElse(MILLI_CPUS)),
                shared.isPresent());
    }

    /// Whether every node would give the compiler as much or less.
    boolean isFull() {
        return bytes == wanted;
    }

    ShortageException shortage() {
        return new ShortageException(bytes);
    }

    @Override
    public void close() {
        reservation.ifPresent(Reservation::close);
    }
}
