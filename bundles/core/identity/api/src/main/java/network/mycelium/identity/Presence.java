package network.mycelium.identity;

import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/// Which members live, and what each tells all others of itself. Neighbours watch each other, and most of those who
/// watch a member decide. A service while the node belongs to a network. Thread-safe.
@ProviderType
public interface Presence {
    /// The longest report.
    int MAX_REPORT = 16 * 1024;

    /// What is believed of a member. The times are the defaults of the settings `network.mycelium.membership`.
    ///
    /// | state | when | what follows |
    /// |---|---|---|
    /// | alive | | |
    /// | suspected | 3 s of silence, or see [#delay]; at once if a dial is refused | not in [#present] |
    /// | released | 10 s later, if most watchers agree | nothing more |
    /// | dead | 12 s after it was suspected, later if few confirm it; or never heard | nobody watches it |
    ///
    /// No state lets what runs once start elsewhere: its fence alone decides that.
    enum State {
        ALIVE,
        SUSPECTED,
        RELEASED,
        DEAD
    }

    /// A member that lives, this node included.
    ///
    /// @param addresses where it says that it can be reached
    /// @param silence since this node last heard it; zero if others watch it
    /// @param report what it last told of itself
    record Present(PeerId peer, List<Multiaddr> addresses, Duration silence, byte[] report) {}

    /// Those that are alive, in the order of the peer ids.
    List<Present> present();

    /// By how much a member's heartbeats, or this node's own timers, were late at worst in the last minutes; at most
    /// 10 s. Failure detection allows for three times this delay. A caller that does more than
    /// reroute traffic when a
    /// member is suspected allows for more. Zero for a member whose host refuses connections.
    ///
    /// @since 3.12
    default Duration delay(PeerId peer) {
        return Duration.ZERO;
    }

    /// The state of a member. Any other peer is reported as dead.
    State state(PeerId peer);

    /// By how much this node's clock is ahead of the median of those of its neighbours; less than zero if it is behind,
    /// zero while it has none.
    Duration ahead();

    /// What this node tells of itself from now on. It is told at once, and only when it changes.
    ///
    /// @throws IllegalArgumentException if it is longer than [#MAX_REPORT]
    void report(byte[] report);

    /// Called when a member came, went or told something new; from any thread, and it must not block.
    ///
    /// @return closing it ends that
    AutoCloseable listen(Runnable listener);
}
