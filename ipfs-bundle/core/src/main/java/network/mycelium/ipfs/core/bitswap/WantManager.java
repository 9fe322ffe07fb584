package network.mycelium.ipfs.core.bitswap;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.mycelium.ipfs.core.bitswap.Arrival.Verdict;
import network.mycelium.ipfs.core.bitswap.WantedBlock.Answer;
import network.mycelium.ipfs.core.bitswap.WantedBlock.Reply;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.support.rate.Backoff;

/// Decides who is asked for which block. Who had one block of a session is asked for the next ones at once, the fastest
/// first, each for as many bytes as come in a quarter of a second. All connected peers are asked whether they have
/// what none of these has; then others are looked for. Who is silent, slow or sends something else rests, and its
/// blocks are asked of others. Times are in nanoseconds.
///
/// @param <S> a session that requests related blocks
public final class WantManager<S> {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    /// Connected peers have this time before others are looked for.
    private static final long FIND_AFTER = SECOND / 2;
    private static final Backoff ROUNDS = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    /// Blocks that nobody waits for yet, and for which all peers are asked.
    private static final int MAX_SOUGHT_AHEAD = 64;
    private static final int MAX_RECENT = 4_096;
    /// Blocks whose bytes are not those of the block that was asked for, from one peer while it is connected.
    private static final int MAX_LIES = 3;

    private final Map<PeerId, Source> sources = new LinkedHashMap<>();
    private final Map<S, SessionWants> sessions = new HashMap<>();
    private final Map<Multihash, WantedBlock> wants = new HashMap<>();
    /// Those of them for which somebody waits.
    private final Set<WantedBlock> urgent = new LinkedHashSet<>();
    /// Those of which it is not known who has them.
    private final Set<WantedBlock> sought = new LinkedHashSet<>();
    private final Set<Cid> toFind = new LinkedHashSet<>();
    /// What was wanted a moment ago: it may come once more, and that is no fault.
    private final Set<Multihash> recent = new LinkedHashSet<>();

    private final PeerBlocklist blocklist = new PeerBlocklist();

    private int asked;

    /// A peer can be asked from now on.
    public void connected(PeerId peer, long now) {
        if (!knows(peer) && !blocklist.has(peer, now)) {
            var source = new Source(peer);
            sources.put(peer, source);
            sessions.values().stream().filter(of -> of.prefers(source)).forEach(of -> of.had(source));
            sought.forEach(wanted -> askWhether(source, wanted, now));
        }
    }

    public void disconnected(PeerId peer, long now) {
        Source source = sources.remove(peer);
        if (source != null) {
            sessions.values().forEach(session -> session.gone(source));
            List.copyOf(wants.values()).forEach(wanted -> {
                wanted.replies.remove(source);
                lost(wanted, source, now);
            });
        }
    }

    /// These peers have the session's blocks. Others are asked only for what they lack, or when they stop sending.
    public void prefer(S session, Set<PeerId> peers) {
        SessionWants of = sessions.computeIfAbsent(session, any -> new SessionWants());
        of.prefer(peers);
        sources.values().stream().filter(of::prefers).forEach(of::had);
    }

    /// Somebody waits for a block.
    public void want(S session, Cid cid, long now) {
        SessionWants of = sessions.computeIfAbsent(session, any -> new SessionWants());
        of.asked(cid.hash());
        of.forgetAhead();
        WantedBlock wanted = wants.computeIfAbsent(cid.hash(), any -> new WantedBlock(cid));
        wanted.sessions.add(of);
        wanted.urgent = true;
        if (urgent.add(wanted) && wanted.source == null) {
            place(wanted, now);
        } else if (wanted.isOverdue(now)) {
            overtake(wanted, now);
        }
    }

    /// These will be wanted next, before what was expected until now.
    public void expect(S session, List<Cid> next, long now) {
        SessionWants of = sessions.computeIfAbsent(session, any -> new SessionWants());
        of.expect(next);
        fetchAhead(of, now);
    }

    /// Somebody read a block that was expected.
    public void taken(S session, Cid cid, long now) {
        SessionWants of = sessions.get(session);
        if (of != null) {
            of.taken(cid.hash());
            fetchAhead(of, now);
        }
    }

    /// Nobody waits for it any more, or it came by another way.
    public void forget(Multihash hash) {
        WantedBlock wanted = wants.get(hash);
        if (wanted != null) {
            settle(wanted, null);
        }
    }

    public void closed(S session) {
        SessionWants of = sessions.remove(session);
        if (of != null) {
            List.copyOf(wants.values()).forEach(wanted -> {
                if (wanted.sessions.remove(of) && wanted.sessions.isEmpty()) {
                    settle(wanted, null);
                }
            });
        }
    }

    /// Bytes come from a peer.
    public void heard(PeerId peer, int bytes, long now) {
        Source source = sources.get(peer);
        if (source != null) {
            source.received(bytes, now);
        }
    }

    /// Whether a peer was asked for a block, so that its bytes bring the block closer.
    public boolean isAskedOf(Multihash hash, PeerId peer) {
        WantedBlock wanted = wants.get(hash);
        return wanted != null && wanted.is(sources.get(peer), Answer.ASKED_FOR_IT);
    }

    /// A peer said whether it has a block.
    public void received(PeerId peer, Presence presence, long now) {
        Source source = sources.get(peer);
        WantedBlock wanted = wants.get(presence.cid().hash());
        if (source == null || wanted == null) {
            return;
        }
        source.heard(now);
        Reply before = wanted.replies.get(source);
        if (before != null && before.answer() == Answer.ASKED_WHETHER) {
            source.answered(now - before.at());
        }
        if (presence.here()) {
            source.wake();
            wanted.sessions.forEach(session -> session.had(source));
            if (!wanted.is(source, Answer.ASKED_FOR_IT)) {
                wanted.replies.put(source, new Reply(Answer.HAVE, now));
                if (wanted.source == null || wanted.isOverdue(now)) {
                    askFor(source, wanted, now);
                }
            }
            wanted.sessions.forEach(session -> fetchAhead(session, now));
        } else {
            source.settled(wanted.cid.hash());
            wanted.replies.put(source, new Reply(Answer.DONT_HAVE, now));
            wanted.sessions.forEach(session -> session.missed(source));
            lost(wanted, source, now);
        }
    }

    /// A block came.
    ///
    /// @param hash that its bytes have
    public Arrival<S> received(PeerId peer, Multihash hash, int size, long now) {
        Source source = sources.get(peer);
        WantedBlock wanted = wants.get(hash);
        if (wanted == null) {
            boolean late = recent.contains(hash);
            if (source != null && !late) {
                lied(source, now);
            }
            return new Arrival<>(late ? Verdict.LATE : Verdict.FALSE, List.of());
        }
        if (source != null) {
            Reply reply = wanted.replies.get(source);
            source.heard(now);
            source.delivered(size, reply == null ? now : reply.at(), now);
        }
        settle(wanted, source);
        for (SessionWants session : wanted.sessions) {
            session.arrived(wanted.cid, size, wanted.urgent);
            if (source != null) {
                session.had(source);
            }
            fetchAhead(session, now);
        }
        return new Arrival<>(
                Verdict.WANTED,
                sessions.entrySet().stream()
                        .filter(entry -> wanted.sessions.contains(entry.getValue()))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    private void lied(Source source, long now) {
        if (source.isAsked()) {
            giveUp(source, now);
        }
        if (source.lied() >= MAX_LIES) {
            disconnected(source.peer(), now);
            blocklist.add(source.peer(), now);
        }
    }

    /// Looks for peers that are silent or slow; call it ten times a second while something is wanted.
    public void tick(long now) {
        for (Source source : List.copyOf(sources.values())) {
            if (source.silence(now) > (sources.size() > 1 ? 1 : 5)
                    && wants.values().stream().noneMatch(one -> one.source == source && one.isComing(now))) {
                giveUp(source, now);
            }
        }
        for (WantedBlock wanted : List.copyOf(urgent)) {
            if (wanted.isOverdue(now)) {
                overtake(wanted, now);
            }
        }
        List.copyOf(sought).forEach(wanted -> seekOn(wanted, now));
    }

    /// Asks another one too, for somebody waits and the one that was asked is slow.
    private void overtake(WantedBlock wanted, long now) {
        Source slow = wanted.source;
        Source other = wanted.best(sources.values(), now);
        if (other == null) {
            sources.values().forEach(source -> askWhether(source, wanted, now));
            wanted.due = now + SECOND;
        } else {
            slow.rest(now);
            askFor(other, wanted, now);
        }
    }

    private void seekOn(WantedBlock wanted, long now) {
        boolean open = wanted.awaitsAnswer(now);
        if (!wanted.urgent) {
            if (!open) {
                settle(wanted, null);
            }
            return;
        }
        if (!wanted.located && (!open || now - wanted.soughtAt >= FIND_AFTER)) {
            wanted.located = true;
            toFind.add(wanted.cid);
        }
        if (now >= wanted.nextRound) {
            wanted.replies.clear();
            seek(wanted, now);
        }
    }

    /// Nothing that it was asked for is expected of it any more.
    private void giveUp(Source source, long now) {
        source.rest(now);
        for (WantedBlock wanted : List.copyOf(wants.values())) {
            if (wanted.is(source, Answer.ASKED_FOR_IT)) {
                source.cancel(wanted.cid);
                wanted.replies.put(source, new Reply(Answer.SILENT, now));
                lost(wanted, source, now);
            }
        }
    }

    /// A block will not come from there.
    private void lost(WantedBlock wanted, Source source, long now) {
        if (wanted.source == source) {
            wanted.source = null;
            place(wanted, now);
        }
    }

    private void place(WantedBlock wanted, long now) {
        Source best = wanted.best(sources.values(), now);
        if (best != null) {
            askFor(best, wanted, now);
        } else if (wanted.urgent || sought.size() < MAX_SOUGHT_AHEAD) {
            seek(wanted, now);
        } else {
            settle(wanted, null);
        }
    }

    private void askFor(Source source, WantedBlock wanted, long now) {
        int size = wanted.size();
        wanted.source = source;
        wanted.due = now + Math.max(SECOND, 4 * source.expected(size));
        wanted.replies.put(source, new Reply(Answer.ASKED_FOR_IT, now));
        int priority = (wanted.urgent ? Integer.MAX_VALUE : 1 << 30) - (asked++ & 0x1fffffff);
        source.ask(Want.block(wanted.cid, priority), size, now);
        sought.remove(wanted);
    }

    private void seek(WantedBlock wanted, long now) {
        wanted.soughtAt = now;
        wanted.located = false;
        wanted.nextRound = now + ROUNDS.delay(wanted.rounds++).toNanos();
        sought.add(wanted);
        sources.values().forEach(source -> askWhether(source, wanted, now));
    }

    private void askWhether(Source source, WantedBlock wanted, long now) {
        if (wanted.replies.putIfAbsent(source, new Reply(Answer.ASKED_WHETHER, now)) == null) {
            source.tell(Want.have(wanted.cid, Integer.MAX_VALUE), now);
        }
    }

    /// Nobody is asked for it any more.
    ///
    /// @param giver who need not be told, or null
    private void settle(WantedBlock wanted, Source giver) {
        Multihash hash = wanted.cid.hash();
        wants.remove(hash);
        urgent.remove(wanted);
        sought.remove(wanted);
        toFind.remove(wanted.cid);
        wanted.withdraw(giver);
        recent.add(hash);
        if (recent.size() > MAX_RECENT) {
            recent.remove(recent.iterator().next());
        }
    }

    private void fetchAhead(SessionWants session, long now) {
        for (Cid cid; (cid = session.next().orElse(null)) != null; ) {
            WantedBlock known = wants.get(cid.hash());
            if (known != null) {
                known.sessions.add(session);
            } else if (!recent.contains(cid.hash())) {
                int size = session.size(cid);
                Source source = session.withRoom(size, now);
                if (source == null) {
                    return;
                }
                var wanted = new WantedBlock(cid);
                wanted.sessions.add(session);
                wants.put(cid.hash(), wanted);
                askFor(source, wanted, now);
            }
            session.asked(cid.hash());
        }
    }

    /// Whether blocks may come from a peer because it was asked for some.
    public boolean mayGive(PeerId peer, long now) {
        Source source = sources.get(peer);
        return source != null && source.mayGive(now);
    }

    /// Whether a peer is one of those that can be asked.
    boolean knows(PeerId peer) {
        return sources.containsKey(peer);
    }

    /// Whether anything is waited for.
    public boolean isBusy() {
        return !wants.isEmpty();
    }

    /// Who is to be told something.
    public List<PeerId> withNews() {
        return sources.values().stream()
                .filter(Source::hasNews)
                .map(Source::peer)
                .toList();
    }

    /// What a peer is to be told now; empty if nothing.
    public List<Want> takeNews(PeerId peer) {
        Source source = sources.get(peer);
        return source == null ? List.of() : source.takeNews();
    }

    /// Blocks for which providers are to be looked for.
    public List<Cid> takeToFind() {
        List<Cid> all = List.copyOf(toFind);
        toFind.clear();
        return all;
    }

    /// Who was asked for a block and what they said, for people.
    public String story(Multihash hash) {
        WantedBlock wanted = wants.get(hash);
        if (sources.isEmpty() || wanted == null) {
            return "no bitswap peer is connected";
        }
        return wanted.story();
    }
}
