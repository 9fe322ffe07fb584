package network.mycelium.identity.core.swim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.Message.Entry;
import network.mycelium.identity.core.swim.message.Message.Held;
import network.mycelium.identity.core.swim.message.Message.Want;

/// Finds what one of two nodes knows and the other does not: first a sum for each part of the ring, then the versions
/// in
/// those parts that differ, then what is newer on either side.
final class RingComparison {
    private final Members members;
    private final Suspicions suspicions;

    RingComparison(Members members, Suspicions suspicions) {
        this.members = members;
        this.suspicions = suspicions;
    }

    /// Answers another node's sums.
    ///
    /// @return what is known of the parts that differ, as many as one message holds
    Held differing(long[] theirs) {
        long[] own = members.sums();
        long parts = 0;
        List<Entry> entries = new ArrayList<>();
        int next = 0;
        List<Alive> all = members.all();
        for (int part = 0; part < Message.PARTS; part++) {
            int begin = next;
            while (next < all.size() && Members.part(all.get(next).place()) == part) {
                next++;
            }
            if (theirs[part] != own[part] && entries.size() + next - begin <= Message.MAX_HELD) {
                parts |= 1L << part;
                all.subList(begin, next).forEach(alive -> entries.add(entry(alive)));
            }
        }
        return new Held(parts, entries);
    }

    private Entry entry(Alive alive) {
        return new Entry(alive.place(), alive.version(), suspicions.isAgreed(alive.place()));
    }

    /// Notes what is news to the other, and finds what is news here.
    Want compare(Held theirs, Neighbour other) {
        Map<Long, Entry> left = new HashMap<>();
        theirs.entries().forEach(entry -> left.put(entry.place(), entry));
        List<Long> words = new ArrayList<>();
        List<Long> doubts = new ArrayList<>();
        for (Alive alive : members.all()) {
            long place = alive.place();
            if ((theirs.parts() >>> Members.part(place) & 1) == 0) {
                continue;
            }
            Entry entry = left.remove(place);
            int order = entry == null ? 1 : alive.version().compareTo(entry.version());
            boolean suspected = suspicions.isAgreed(place);
            if (order > 0) {
                other.words.add(place);
            } else if (order < 0) {
                words.add(place);
            }
            if (suspected && (order > 0 || order == 0 && !entry.suspected())) {
                other.doubts.add(place);
            } else if (entry != null && entry.suspected() && (order < 0 || order == 0 && !suspected)) {
                doubts.add(place);
            }
        }
        left.values().forEach(entry -> {
            words.add(entry.place());
            if (entry.suspected()) {
                doubts.add(entry.place());
            }
        });
        return new Want(words, doubts);
    }
}
