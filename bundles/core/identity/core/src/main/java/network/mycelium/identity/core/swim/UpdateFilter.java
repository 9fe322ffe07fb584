package network.mycelium.identity.core.swim;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Version;
import network.mycelium.support.rate.TokenBuckets;

/// Which words of members are news and genuine: the cheap questions first, so that a flood costs little more than
/// asking
/// them.
final class UpdateFilter {
    /// After so many made-up signatures the sender is not listened to any more, until there is a new link.
    static final int MAX_FORGED = 32;

    static final double WORDS_PER_SECOND = 6;

    private static final int MAX_LIMITED = 20_000;
    static final int BURST = 20;
    private static final int MAX_STRANGERS = 256;

    /// A word of somebody who is not known as a member yet: the certificate may be on its way. Its report is asked for
    /// then, so that made-up strangers take no room.
    record Early(Alive alive, Neighbour from) {}

    private final Members members;
    private final News news;
    private final Signatures signatures;
    private final TokenBuckets<Long> limits =
            new TokenBuckets<>(WORDS_PER_SECOND, BURST, TimeUnit.MILLISECONDS, MAX_LIMITED);
    private final Map<Long, Early> strangers = new LinkedHashMap<>();
    /// Last words of members that were dead when this node stopped: who recorded them revives nobody.
    private final Map<Long, Version> past = new LinkedHashMap<>();

    UpdateFilter(Members members, News news, Signatures signatures) {
        this.members = members;
        this.news = news;
        this.signatures = signatures;
    }

    void remember(long place, Version version) {
        past.put(place, version);
        if (past.size() > Members.MAX) {
            past.remove(past.keySet().iterator().next());
        }
    }

    Optional<Early> admitted(long place) {
        return Optional.ofNullable(strangers.remove(place));
    }

    boolean takes(Alive alive, Neighbour from, long now) {
        long place = alive.place();
        // Who says it itself, over a link of its own, lives.
        Version before = from.place == place ? null : past.get(place);
        Version known = members.get(place).map(Alive::version).orElse(before);
        if (known != null && !alive.version().isAfter(known)) {
            return false;
        }
        if (!signatures.isMember(place)) {
            strangers.put(place, new Early(alive.withoutReport(), from));
            if (strangers.size() > MAX_STRANGERS) {
                strangers.remove(strangers.keySet().iterator().next());
            }
            return false;
        }
        return news.isAwaited(alive) || limits.of(place, now).delay(1, now) == 0 && isGenuine(alive, from, now);
    }

    /// Only what a member did say counts as its own.
    private boolean isGenuine(Alive alive, Neighbour from, long now) {
        if (!signatures.verify(Alive.DOMAIN, alive.place(), alive.payload(), alive.signature())) {
            from.forged++;
            return false;
        }
        limits.of(alive.place(), now).take(1, now);
        return true;
    }
}
