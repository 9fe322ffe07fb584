package network.mycelium.ipfs.core.bitswap;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.libp2p.multiformats.Cid;

/// A block that is asked for, whatever number of sessions want it.
final class WantedBlock {
    /// What a peer was asked, and what it said.
    enum Answer {
        ASKED_WHETHER("has not answered"),
        ASKED_FOR_IT("was asked for it"),
        HAVE("has it"),
        DONT_HAVE("does not have it"),
        SILENT("did not answer in time");

        private final String text;

        Answer(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /// @param at when it was asked, or answered
    record Reply(Answer answer, long at) {}

    final Cid cid;
    final Set<SessionWants> sessions = new LinkedHashSet<>(2);
    final Map<Source, Reply> replies = new HashMap<>(4);

    /// Whether somebody waits for it now.
    boolean urgent;
    /// Who was asked for it last; null if it is not known who has it.
    Source source;
    /// When others may be asked as well.
    long due;

    long soughtAt;
    long nextRound;
    int rounds;
    /// Whether others than those connected were looked for in this round.
    boolean located;

    WantedBlock(Cid cid) {
        this.cid = cid;
    }

    boolean is(Source source, Answer answer) {
        Reply reply = replies.get(source);
        return reply != null && reply.answer() == answer;
    }

    /// Whether others may be asked as well. A preferred source is waited for as long as it keeps sending.
    boolean isOverdue(long now) {
        return source != null && now > due && !isComing(now);
    }

    boolean isComing(long now) {
        return source != null
                && source.isSending(now)
                && sessions.stream().anyMatch(session -> session.prefers(source));
    }

    /// Nobody is asked for it any more.
    ///
    /// @param giver who need not be told, or null
    void withdraw(Source giver) {
        replies.forEach((asked, reply) -> {
            if (asked == giver || reply.answer() == Answer.HAVE) {
                asked.settled(cid.hash());
            } else {
                asked.cancel(cid);
            }
        });
    }

    /// Takes those for silent that have not said in time whether they have it.
    ///
    /// @return whether somebody may still say so
    boolean awaitsAnswer(long now) {
        replies.replaceAll(
                (asked, reply) -> reply.answer() == Answer.ASKED_WHETHER && now - reply.at() > asked.patience()
                        ? new Reply(Answer.SILENT, now)
                        : reply);
        return replies.values().stream().anyMatch(reply -> reply.answer() == Answer.ASKED_WHETHER);
    }

    /// As large as others of the session.
    int size() {
        return sessions.iterator().next().size(cid);
    }

    /// Who has it, or had others of the session, and would send it first.
    ///
    /// @param all who can be asked
    /// @return null if there is nobody
    Source best(Collection<Source> all, long now) {
        int size = size();
        Collection<Source> some = replies.entrySet().stream()
                .filter(entry -> entry.getValue().answer() == Answer.HAVE)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(HashSet::new));
        sessions.stream()
                .flatMap(session -> session.sources(now).stream())
                .filter(source -> !replies.containsKey(source))
                .forEach(some::add);
        if (some.isEmpty() && all.size() == 1) {
            all.stream().filter(only -> !replies.containsKey(only)).forEach(some::add);
        }
        return some.stream()
                .min(Comparator.comparing((Source source) -> source.rests(now))
                        .thenComparingLong(source -> source.expected(size)))
                .orElse(null);
    }

    /// Who was asked and what they said, for people.
    String story() {
        return replies.entrySet().stream()
                .map(entry -> entry.getKey().peer() + " " + entry.getValue().answer())
                .collect(Collectors.joining(", "));
    }
}
