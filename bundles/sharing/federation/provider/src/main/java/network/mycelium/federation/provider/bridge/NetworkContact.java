package network.mycelium.federation.provider.bridge;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.PeerId;

/// Decides whether a bridge would learn of a revocation. One that would not must stop. Not thread-safe.
public final class NetworkContact {
    /// Failure detection waits longer for slow members, which must not extend the grace period.
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private final Timing timing;
    private boolean inContact;
    private boolean serving;
    private long since;

    public NetworkContact(Timing timing) {
        this.timing = timing;
    }

    static boolean isHeard(Presence.Present member) {
        return member.silence().compareTo(SILENCE) <= 0;
    }

    /// A bridge has contact while it reaches a majority of the operators, or another member and half of all members.
    /// It starts without contact, so a restart does not extend the grace period.
    ///
    /// @param alive the members that this node reaches, with itself
    /// @param now in nanoseconds
    /// @return whether the bridge may serve
    public boolean update(PeerId self, Set<PeerId> alive, int members, List<PeerId> operators, long now) {
        boolean contact = 2 * operators.stream().filter(alive::contains).count() > operators.size()
                || (alive.size() > 1 && 2 * alive.size() >= members);
        if (contact != inContact) {
            inContact = contact;
            since = now;
        }
        if (operators.equals(List.of(self))) {
            serving = true;
        } else if (contact) {
            serving |= now - since >= timing.settle().toNanos();
        } else {
            serving &= now - since < timing.cutOff().toNanos();
        }
        return serving;
    }
}
