package network.mycelium.component.director;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.component.Director.Stage;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.identity.Member;

/// How far a node that booted knows its network: before it has heard anybody it begins nothing, and before all had time
/// to tell that they live it takes no share over. With the time handed in; one thread at a time looks.
final class BootPhase {
    /// A node that boots does not hear all at once.
    static final Duration SETTLE = Duration.ofSeconds(4);
    /// A connection takes several round trips, each of which may be late.
    private static final int DELAYS = 6;

    private final Supplier<Duration> alone;
    private final Supplier<Duration> delay;
    private boolean hasHeard;
    /// The uptime at which it first heard another member.
    private Optional<Duration> contact = Optional.empty();
    private volatile Stage stage = Stage.DISCOVERY;

    /// @param alone after how long a node that hears nobody takes itself for alone; may change
    /// @param delay by how much heartbeats or this node have been late
    BootPhase(Supplier<Duration> alone, Supplier<Duration> delay) {
        this.delay = delay;
        this.alone = alone;
    }

    /// @param up since the node looks at its network
    /// @param heard members that are heard, itself included
    /// @param members all that there are, each once or more
    void look(Duration up, List<LiveMember> heard, Collection<Member> members) {
        look(
                up,
                heard.stream().filter(one -> LiveMember.takesPart(one.member())).count(),
                members.stream().distinct().filter(LiveMember::takesPart).count());
    }

    /// @param heard how many members are heard that may run components, itself included
    /// @param members how many there are
    void look(Duration up, long heard, long members) {
        hasHeard |= heard > 1 || members <= 1 || up.compareTo(alone.get()) >= 0;
        if (heard > 1 && contact.isEmpty()) {
            contact = Optional.of(up);
        }
        // A slow node makes its first contact late, and the others are no less alive for that.
        boolean expectsMore = !isSettled()
                && heard < members
                && contact.filter(first -> up.minus(first)
                                        .compareTo(SETTLE.plus(delay.get().multipliedBy(DELAYS)))
                                < 0)
                        .isPresent();
        stage = !hasHeard
                ? Stage.DISCOVERY
                : up.compareTo(SETTLE) < 0 || expectsMore ? Stage.REGISTRATION : Stage.SETTLED;
    }

    /// Whether it has heard somebody, or there is nobody to hear.
    boolean hasHeard() {
        return hasHeard;
    }

    /// Whether all had time to tell that they live, too.
    boolean isSettled() {
        return stage == Stage.SETTLED;
    }

    /// From any thread.
    Stage stage() {
        return stage;
    }
}
