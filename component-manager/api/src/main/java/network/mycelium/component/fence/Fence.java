package network.mycelium.component.fence;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/// The right to be the only one who does something, until it is closed or lost.
///
/// It ends by this host's monotonic clock, which nobody sets and which also runs while the process or the host sleeps.
/// It ends a third of the authority's term before another node can acquire it, and its holder stops in that time. So a
/// partitioned or frozen node stops by itself.
///
/// A holder that writes to shared storage should send the token along, and the storage should refuse a lower token than
/// it has seen: a node may freeze between checking its fence and writing.
@ProviderType
public interface Fence extends AutoCloseable {
    String name();

    /// Greater than that of everybody who held this fence before. Positive; the upper bits are the authority's epoch.
    long token();

    /// For how long it is held if it is not renewed any more; zero once it is closed or lost, and then for ever. Right
    /// at the moment of the call, whatever else this node has noticed. Takes some microseconds.
    Duration left();

    /// Whether it is neither closed nor lost.
    default boolean isHeld() {
        return !left().isZero();
    }

    /// A file that tells its end to other processes, for one that lives on when this one freezes or dies.
    ///
    /// It has one line, `END END BOOT`: when the fence ends, in hundredths of a second of `/proc/uptime`,
    /// twice, and the machine's `boot_id`. Where the two differ it is being written. It is renewed with the
    /// fence, and gone once that is closed or lost. Empty where nobody writes one.
    default Optional<Path> file() {
        return Optional.empty();
    }

    /// Completes when it is closed or lost, on a thread that may be blocked.
    CompletionStage<Void> ended();

    /// Gives it up, after what it was for has stopped: somebody else may have it at once. Closing twice does nothing.
    @Override
    void close();
}
