package network.mycelium.spores.provider.client;

import java.util.List;
import network.mycelium.spores.Range;
import network.mycelium.spores.core.store.Command;

/// What a node asks the group for: `coordination.proto`.
sealed interface Request {
    /// Changes the store. The leader answers with a [Answer.Changed].
    record Submit(Command command) implements Request {}

    /// Independent transactions that read nothing. The leader answers with a [Answer.Batched].
    record Batch(List<Command> commands) implements Request {}

    /// Answered with a [Answer.Found].
    ///
    /// @param stale whether what the asked node has will do, however old it is
    /// @param session whose remaining time a leader adds to the response; 0 for none
    record Read(Range range, int limit, boolean stale, long session) implements Request {
        Read(Range range, int limit, boolean stale) {
            this(range, limit, stale, 0);
        }
    }

    /// Waits for changes after a revision. Answered with [Answer.Changes].
    record Poll(Range range, long after, int millis) implements Request {}

    /// Answered with a [Answer.Inspected].
    ///
    /// @param ofLeader whether a member that knows a leader sends the caller there
    record Inspect(boolean ofLeader) implements Request {}

    /// Gives the leadership to another member; empty for any other. Answered with a [Answer.Inspected].
    record Transfer(String to) implements Request {}
}
