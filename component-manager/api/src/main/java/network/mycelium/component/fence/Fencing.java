package network.mycelium.component.fence;

import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/// Gets fences for what must run once in the whole network.
///
/// One authority grants them at a time: the one that the network's charter names. A node in no network, and the only
/// node of one, grants them to itself, with tokens that grow over restarts. In a larger network without an authority
/// nobody has any.
///
/// A service; thread-safe.
@ProviderType
public interface Fencing {
    /// What a directive runs once has its fence under this and the directive's key, `COMPONENT` or
    /// `COMPONENT/INSTANCE`, so that the component itself finds its token by [#held].
    String COMPONENT = "component/";

    /// Takes a fence, which is renewed until it is closed or lost. Blocks until the authority has answered, for a
    /// minute at most.
    ///
    /// @param name what must be done once: 1 to 200 letters, digits and `. _ - /`; the same on all nodes
    /// @throws FencingException if it cannot be had now
    Fence acquire(String name) throws FencingException;

    /// The fence of that name, if this node holds it.
    Optional<Fence> held(String name);

    /// Why nobody grants fences to this node now, and what to do; empty if somebody does.
    String problem();

    /// The least epoch of which this node takes fences from an authority: that of the last that it had, or one more
    /// where it gave itself fences since.
    long epoch();
}
