package network.mycelium.identity.core.swim;

import java.util.Optional;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Version;

/// The state that this node announces. It is announced again when it changes, or when this node is suspected.
final class LocalMemberState {
    /// What changes at once is told together.
    private static final long SAY_AGAIN = 200;
    /// One false accuser cannot make a member speak all the time.
    private static final long REFUTE_AGAIN = 5000;

    private final long self;
    private final Signatures signatures;
    private final Members members;
    private final News news;
    private Alive last;
    private byte[] report;
    private long said;
    private long due = Long.MAX_VALUE;

    LocalMemberState(long self, byte[] report, Signatures signatures, Members members, News news) {
        this.self = self;
        this.report = report;
        this.signatures = signatures;
        this.members = members;
        this.news = news;
    }

    Alive last() {
        return last;
    }

    void say(Version version, long now) {
        byte[] hash = Alive.hash(report);
        byte[] signature = signatures.sign(Alive.DOMAIN, Alive.payload(version, hash));
        last = new Alive(self, version, hash, Optional.of(report), signature);
        said = now;
        due = Long.MAX_VALUE;
        members.put(last);
        news.tellAll(self, self);
    }

    void change(byte[] next, long now) {
        if (next.length > Swim.MAX_REPORT) {
            throw new IllegalArgumentException(
                    "A report of %d bytes, at most %d".formatted(next.length, Swim.MAX_REPORT));
        }
        report = next.clone();
        due = Math.min(due, Math.max(now, said + SAY_AGAIN));
    }

    /// Lets time pass.
    void tick(long now) {
        if (isDue(now)) {
            say(last.version().next(), now);
        }
    }

    boolean isDue(long now) {
        return now >= due;
    }

    boolean isWaiting() {
        return due != Long.MAX_VALUE;
    }

    /// @param by most of the watchers
    void refute(boolean by, long now) {
        due = Math.min(due, Math.max(now, said + (by ? SAY_AGAIN : REFUTE_AGAIN)));
    }
}
