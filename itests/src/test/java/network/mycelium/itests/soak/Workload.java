package network.mycelium.itests.soak;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.Set;

/// Something that stores numbers in the network, and reads them back.
interface Workload {
    String name();

    /// Creates it, and waits until it runs.
    void deploy() throws Exception;

    /// Returns when the write is acknowledged.
    ///
    /// @return the host that has the only copy, or empty if the write is replicated
    OptionalInt write(long number) throws Exception;

    /// All numbers that it has. Called while all nodes run.
    Set<Long> read() throws Exception;

    /// The time between two writes.
    Duration interval();

    /// The host without which it accepts no write.
    default OptionalInt needs() {
        return OptionalInt.empty();
    }

    /// Whether a read may lack acknowledged writes for a while.
    default boolean isEventuallyConsistent() {
        return false;
    }
}
