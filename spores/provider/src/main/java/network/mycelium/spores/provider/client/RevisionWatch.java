package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.List;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Event;
import network.mycelium.spores.Range;
import network.mycelium.spores.Watch;
import network.mycelium.spores.provider.client.Answer.Changes;
import network.mycelium.spores.provider.client.Request.Poll;

/// Polls for changes after a revision. The revision is the watch's only state, so any node can continue it without gaps
/// or duplicates.
final class RevisionWatch implements Watch {
    private final Caller caller;
    private final Range range;
    private final Duration timeout;
    private long revision;

    /// @param timeout for an answer beyond the time that it waits for a change
    RevisionWatch(Caller caller, Range range, long after, Duration timeout) {
        this.caller = caller;
        this.range = range;
        this.timeout = timeout;
        this.revision = after;
    }

    @Override
    public List<Event> next(Duration patience) throws CoordinationException {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            long left = Math.max(0, (end - System.nanoTime()) / 1_000_000);
            int millis = (int) Math.min(left, Server.MAX_POLL_MILLIS);
            Changes changes = caller.ask(new Poll(range, revision, millis), timeout.plusMillis(millis), Changes.class);
            if (changes.compacted()) {
                throw new CoordinationException(
                        Kind.COMPACTED,
                        "changes after the revision %d were compacted: read the range again".formatted(revision));
            }
            revision = changes.revision();
            if (!changes.events().isEmpty() || left == millis) {
                return changes.events();
            }
        }
    }

    @Override
    public long revision() {
        return revision;
    }
}
