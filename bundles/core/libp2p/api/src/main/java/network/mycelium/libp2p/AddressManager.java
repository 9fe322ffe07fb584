package network.mycelium.libp2p;

import java.util.List;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/// Where others reach this node: the addresses that it listens at, those that enough peers saw it at, and those that
/// others know of, such as a relay or the operator. Peers are told whenever they change. A service; safe from any
/// thread.
@ProviderType
public interface AddressManager {
    /// All that peers are told, those that are listened on first; [Host#addresses] is the same.
    List<Multiaddr> addresses();

    /// Where peers say that they dialled this node, though it does not listen there: mostly a router that forwards a
    /// port. Only confirmed ones are told to others.
    List<Observed> observed();

    /// Addresses at which a router may expose a listening port of this node. One directly connected peer's report is
    /// enough, so they are not announced; use them for a dial-back or a hole punch. At most 8, the
    /// most reported first.
    ///
    /// A report about a connection from another local port counts with the listening port in its place.
    ///
    /// @since 1.5
    default List<Multiaddr> candidates() {
        return List.of();
    }

    /// Adds an unconfirmed address, such as that of a port mapping, to the front of [#candidates]. Listeners are called
    /// when it is added and removed, although the announced addresses stay the same.
    ///
    /// @return closing it removes the candidate
    /// @since 1.5
    default AutoCloseable addCandidate(Multiaddr address) {
        return () -> {};
    }

    /// Adds an address at which this node is reached. `/ip4/0.0.0.0` and `/ip6/::` stand for each interface.
    ///
    /// @return closing it takes the address back
    AutoCloseable add(Multiaddr address);

    /// Tells of each change, with all addresses that hold from then on. Calls come one after the other; they must not
    /// block.
    ///
    /// @return closing it ends that
    AutoCloseable listen(Consumer<List<Multiaddr>> listener);

    /// An address that peers say they dialled.
    ///
    /// @param witnesses how many of different networks say so, of those who are connected
    /// @param confirmed whether there were enough of them
    record Observed(Multiaddr address, int witnesses, boolean confirmed) {}
}
