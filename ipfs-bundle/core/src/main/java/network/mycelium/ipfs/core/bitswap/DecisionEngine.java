package network.mycelium.ipfs.core.bitswap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// Decides what is sent to whom next. Peers take turns by bytes, so one that wants much delays nobody; of one peer's
/// wants those of high priority come first. What is wanted and not here is remembered until it comes.
///
/// | bound | value | at the bound |
/// |---|---|---|
/// | wants of one peer | 1,024 | the oldest that is not here is forgotten; if all are here, the new one |
/// | wants of all | 32,768 | each peer has an equal part of them, 32 at least |
/// | bytes on their way to one peer | 1 MiB, or one answer | the others have their turn |
public final class DecisionEngine {
    /// Wants of one peer.
    public static final int MAX_WANTS = 1_024;
    /// A block of at most so many bytes is sent to who asks whether it is here.
    static final int SMALL = 1_024;

    private static final int MAX_ALL = 32_768;
    private static final int LEAST_WANTS = 32;
    private static final int OUTSTANDING = 1 << 20;
    private static final int BATCH = 256 << 10;
    /// What an answer costs beside its blocks.
    private static final int OVERHEAD = 512;

    private final Map<PeerId, Wantlist> lists = new HashMap<>();
    private final Map<Multihash, Set<Wantlist.Entry>> awaited = new HashMap<>();

    /// The turn of the peer that was served last.
    private long clock;

    /// What to send next.
    ///
    /// @param blocks to be read now; of one that is gone since, the peer is told so
    /// @param bytes of these blocks
    /// @param pending bytes of blocks that this peer waits for beside these
    public record Answer(PeerId peer, List<Want> blocks, List<Presence> presences, int bytes, int pending) {}

    /// A peer told what it wants.
    ///
    /// @param full whether it wants nothing else any more
    /// @return those of which [#found] or [#missing] must be told
    public List<Cid> received(PeerId peer, List<Want> wants, boolean full) {
        if (wants.isEmpty() && !full) {
            return List.of();
        }
        Wantlist list = lists.computeIfAbsent(peer, id -> new Wantlist(id, awaited));
        boolean idle = list.first() == null && list.outstanding == 0;
        if (idle) {
            list.turn = Math.max(list.turn, clock);
        }
        if (full) {
            list.clear();
        }
        int limit = Math.clamp(MAX_ALL / lists.size(), LEAST_WANTS, MAX_WANTS);
        List<Cid> unknown = new ArrayList<>();
        for (Want want : wants) {
            if (want.cancel()) {
                list.drop(want.cid());
            } else if (want.cid().hash().code() != Multicodec.IDENTITY.code() && list.add(want, limit)) {
                unknown.add(want.cid());
            }
        }
        removeIfIdle(list);
        return unknown;
    }

    /// A block that a peer wants is here.
    public void found(PeerId peer, Cid cid, int size) {
        Wantlist list = lists.get(peer);
        if (list != null) {
            list.found(cid, size);
        }
    }

    /// A block that a peer wants is not here.
    public void missing(PeerId peer, Cid cid) {
        Wantlist list = lists.get(peer);
        if (list != null) {
            list.missing(cid);
        }
    }

    /// A block came that was not here before.
    ///
    /// @return whether somebody waits for it
    public boolean arrived(Multihash hash, int size) {
        Set<Wantlist.Entry> waiting = awaited.get(hash);
        if (waiting == null) {
            return false;
        }
        List.copyOf(waiting).forEach(entry -> entry.found(size));
        return true;
    }

    /// Takes what is to be sent next; [#sent] must follow.
    ///
    /// @param now in nanoseconds
    /// @return empty if nobody can be sent anything now
    public Optional<Answer> next(long now) {
        return lists.values().stream()
                .filter(list -> list.first() != null && list.outstanding < OUTSTANDING && list.restsUntil <= now)
                .min(Comparator.comparingLong(list -> list.turn))
                .map(this::answer);
    }

    private Answer answer(Wantlist list) {
        List<Want> blocks = new ArrayList<>();
        List<Presence> presences = new ArrayList<>();
        int bytes = 0;
        for (Wantlist.Entry entry; (entry = list.first()) != null; ) {
            if (entry.isAnsweredByBlock()) {
                if (!blocks.isEmpty() && bytes + entry.size() > BATCH) {
                    break;
                }
                blocks.add(entry.want());
                bytes += entry.size();
            } else {
                presences.add(new Presence(entry.want().cid(), entry.size() >= 0));
            }
            list.answered(entry);
        }
        clock = list.turn;
        list.turn += bytes + OVERHEAD;
        list.outstanding += bytes + OVERHEAD;
        return new Answer(list.peer, blocks, presences, bytes, list.pending());
    }

    /// An answer is on its way, or could not be sent.
    public void sent(Answer answer) {
        Wantlist list = lists.get(answer.peer());
        list.outstanding -= answer.bytes() + OVERHEAD;
        removeIfIdle(list);
    }

    /// Sends nothing to a peer for a while.
    ///
    /// @param until in nanoseconds
    public void rest(PeerId peer, long until) {
        lists.computeIfAbsent(peer, id -> new Wantlist(id, awaited)).restsUntil = until;
    }

    /// A peer is not connected any more: what it wanted is forgotten.
    public void gone(PeerId peer) {
        Wantlist list = lists.get(peer);
        if (list != null) {
            list.clear();
            removeIfIdle(list);
        }
    }

    /// Forgets who rested long enough.
    public void tick(long now) {
        lists.values().removeIf(list -> list.isEmpty() && list.outstanding == 0 && list.restsUntil <= now);
    }

    /// Its turn can be forgotten, because it restarts at the current turn.
    private void removeIfIdle(Wantlist list) {
        if (list.isEmpty() && list.outstanding == 0 && list.restsUntil == Long.MIN_VALUE) {
            lists.remove(list.peer);
        }
    }

    /// What a peer waits for.
    public List<Cid> wants(PeerId peer) {
        Wantlist list = lists.get(peer);
        return list == null ? List.of() : list.wanted();
    }
}
