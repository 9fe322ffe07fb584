package network.mycelium.spores.core.store;

import java.util.Map;
import java.util.TreeMap;

/// A client as all nodes know it: how long it lives, and what it was answered, so that a command that comes twice
/// is done once (thesis, section 6.3).
final class SessionState {
    /// Results that are kept. A client with more transactions under way is refused.
    static final int MAX_ANSWERS = 256;

    final long id;
    final long millis;
    final String owner;
    private final TreeMap<Long, Result> answers = new TreeMap<>();
    private long ends;
    private long answered;

    SessionState(long id, String owner, long millis, long ends, long answered) {
        this.id = id;
        this.owner = owner;
        this.millis = millis;
        this.ends = ends;
        this.answered = answered;
    }

    SessionState copy() {
        var copy = new SessionState(id, owner, millis, ends, answered);
        copy.answers.putAll(answers);
        return copy;
    }

    /// On the clock of [Command.Elapsed].
    long ends() {
        return ends;
    }

    void renew(long now) {
        ends = now + millis;
    }

    /// Results before this transaction are forgotten.
    long answered() {
        return answered;
    }

    Map<Long, Result> answers() {
        return answers;
    }

    void forget(long before) {
        answered = Math.max(answered, before);
        answers.headMap(answered).clear();
    }
}
