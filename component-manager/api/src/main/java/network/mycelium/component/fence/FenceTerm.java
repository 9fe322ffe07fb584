package network.mycelium.component.fence;

import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/// The duration of a fencing lease, as the operator has set it. All authorities use this one value: a new authority
/// waits for the [#longest] term before its first grant, so that the leases of the previous one have ended.
///
/// A service of the core. Thread-safe.
@ProviderType
public interface FenceTerm {
    /// The value if nothing is set. A holder has a third of the term to stop, and a bundle may take five seconds.
    Duration DEFAULT = Duration.ofSeconds(15);

    /// The term for a lease that is granted now. It may change between two calls.
    Duration get();

    /// The longest term that an authority may grant when it is slow.
    ///
    /// @since 1.4
    default Duration longest() {
        return get().multipliedBy(3);
    }
}
