package network.mycelium.ram;

import java.time.Duration;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/// A guest of this node and its standby. Thread-safe.
@ProviderType
public interface Replica {
    String guest();

    /// See [Guest#deployment].
    default String deployment() {
        return guest();
    }

    PeerId backup();

    Status status();

    /// Stops replication; the guest continues here. Its output is buffered until the backup has agreed or is known
    /// to be gone.
    void stop();

    /// Migrates the guest to the backup, with a pause of some milliseconds. [Replication.Owner#moved] reports
    /// completion.
    void migrate();

    /// How it goes.
    ///
    /// @param state for people: `copies`, `protected`, `waits for the backup`, or why not
    /// @param epochs that the backup has
    /// @param lag from the end of an epoch until the backup has it, the last one
    /// @param dirty bytes of memory that changed in the last epoch
    /// @param pause of the guest in each epoch
    /// @param held how long the first output of an epoch waits
    /// @param bytes sent, as packed
    /// @param throttle part of the time for which the guest is held up, from 0 to 1
    /// @param pages how changed pages are found: `scan` or `comparison`
    record Status(
            String state,
            long epochs,
            Duration lag,
            long dirty,
            Times pause,
            Times held,
            long bytes,
            double throttle,
            String pages) {}

    /// Percentiles of the last times.
    record Times(Duration p50, Duration p95, Duration p99) {}
}
