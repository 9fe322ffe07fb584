package network.mycelium.component.director.member;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/// Who counts as living when components are placed. A member that falls silent does for a while, so that
/// seconds of silence load nothing elsewhere; one that was given up and comes back counts when it has been
/// there for as long, so that it takes its place once. The configured timeout is a minimum: a member whose
/// heartbeats have been late is waited for longer. One thread at a time.
public final class FailureDetector {
    /// Twice what a suspicion allows for, because moving a replica costs more than rerouting traffic.
    private static final int DELAYS = 6;

    private final LongSupplier timeout;
    private final ToLongFunction<LiveMember> delay;
    private final Map<String, LiveMember> living = new HashMap<>();
    /// Members that were given up, with when they were heard again; [#AWAY] while they are not.
    private final Map<String, Long> givenUp = new HashMap<>();
    private static final long AWAY = -1;

    /// Milliseconds; longer than the default interval of eco heartbeats.
    private static final long OVERDUE = 3500;

    /// @param timeout milliseconds; may change
    /// @param delay the milliseconds by which a member's heartbeats have been late at worst
    public FailureDetector(LongSupplier timeout, ToLongFunction<LiveMember> delay) {
        this.timeout = timeout;
        this.delay = delay;
    }

    /// @param heard those who are heard now
    /// @param members peer ids of all who belong to the network: nobody else is remembered
    /// @return those who count as living; of one that is silent what it said last
    public List<LiveMember> look(long nowMillis, List<LiveMember> heard, Set<String> members) {
        long timeoutMillis = timeout.getAsLong();
        living.keySet().retainAll(members);
        givenUp.keySet().retainAll(members);
        Set<String> present = new HashSet<>();
        for (LiveMember one : heard) {
            present.add(one.peer());
            if (isBack(one.peer(), nowMillis, timeoutMillis)) {
                living.put(one.peer(), one);
            }
        }
        givenUp.replaceAll((peer, since) -> present.contains(peer) ? since : AWAY);
        living.values().removeIf(one -> {
            boolean over = !present.contains(one.peer())
                    && nowMillis - one.atMillis() > Math.max(timeoutMillis, DELAYS * delay.applyAsLong(one));
            if (over) {
                givenUp.put(one.peer(), AWAY);
            }
            return over;
        });
        return new ArrayList<>(living.values());
    }

    /// Takes all who were living as heard at this time. The caller did not look for a while, and nobody fell silent.
    public void heardAt(long millis) {
        living.replaceAll((peer, one) -> new LiveMember(
                peer, one.member(), one.state(), one.roles(), one.maintained(), Math.max(millis, one.atMillis())));
    }

    /// Whether no time runs for any member: the living are those who are heard, and none is overdue or in maintenance.
    public boolean isSettled(long nowMillis, List<LiveMember> heard) {
        return living.size() == heard.size()
                && heard.stream()
                        .allMatch(one -> living.containsKey(one.peer())
                                && !one.maintained()
                                && nowMillis - one.atMillis() < OVERDUE);
    }

    private boolean isBack(String peer, long nowMillis, long timeoutMillis) {
        Long since = givenUp.get(peer);
        if (since == null) {
            return true;
        }
        if (since == AWAY) {
            givenUp.put(peer, nowMillis);
            return timeoutMillis == 0 && givenUp.remove(peer) != null;
        }
        if (nowMillis - since >= timeoutMillis) {
            givenUp.remove(peer);
            return true;
        }
        return false;
    }
}
