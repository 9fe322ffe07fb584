package network.mycelium.spores.core.home;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.rate.Backoff;

/// The homes of a client: members that answer its questions. It has several, so that one may die.
///
/// The protocol:
/// 1. Who answered before is asked first, then semi-nodes, then those whom a seed spore names, then those
///    whom a home named in its digest, then all others.
/// 2. For one question three are asked at most, one after the other, each for a second.
/// 3. Who did not answer comes last, until it answers or half a minute has passed.
/// 4. When all three did not answer, the client is isolated. It asks nobody for a second, then for two, then
///    for four, up to a minute. So after ten minutes alone it sends far less than a packet a second.
/// 5. A member that connects ends that at once.
///
/// One thread at a time; times are milliseconds of a clock that never goes back.
public final class Homes {
    /// For one question.
    public static final int TRIES = 3;
    /// For one try.
    public static final long TIMEOUT = 3_000;

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(64));
    private static final long FORGIVEN = 30_000;
    /// Members of one source; more are not looked at.
    private static final int MAX = 1_000;

    /// How a client knows of a member, the best first.
    public enum Source {
        /// It answered before.
        CACHED,
        RHIZOMORPH,
        SEED,
        /// A home named it in a digest of latent records: it keeps records, too.
        LATENT,
        /// It lives; whether it keeps records is not known.
        HEARD
    }

    private final Map<Source, List<PeerId>> known = new EnumMap<>(Source.class);
    private final Map<PeerId, Long> failed = new HashMap<>();
    private int retries;
    private long silentUntil;

    /// Replaces what one source names.
    public void known(Source source, Collection<PeerId> peers) {
        known.put(source, peers.stream().limit(MAX).toList());
    }

    /// Whom to ask, in this order; nobody while it is isolated and waits.
    public List<PeerId> next(long now) {
        if (now < silentUntil) {
            return List.of();
        }
        failed.values().removeIf(at -> now - at >= FORGIVEN);
        Set<PeerId> all = new LinkedHashSet<>();
        known.values().forEach(all::addAll);
        return all.stream()
                .sorted(Comparator.comparingLong(peer -> failed.getOrDefault(peer, 0L)))
                .limit(TRIES)
                .toList();
    }

    /// By whom it is known; the best source if several name it.
    public Source source(PeerId peer) {
        return known.entrySet().stream()
                .filter(one -> one.getValue().contains(peer))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(Source.HEARD);
    }

    public void answered(PeerId peer) {
        failed.remove(peer);
        List<PeerId> cached = new ArrayList<>(known.getOrDefault(Source.CACHED, List.of()));
        cached.remove(peer);
        cached.addFirst(peer);
        known(Source.CACHED, cached.subList(0, Math.min(TRIES, cached.size())));
        connected();
    }

    public void failed(PeerId peer, long now) {
        failed.put(peer, now);
    }

    /// Nobody of [#next] answered.
    public void allFailed(long now) {
        silentUntil = now + BACKOFF.delay(retries++).toMillis();
    }

    /// A member is there: it is worth asking at once.
    public void connected() {
        retries = 0;
        silentUntil = 0;
    }
}
