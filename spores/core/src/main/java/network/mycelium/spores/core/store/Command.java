package network.mycelium.spores.core.store;

import network.mycelium.spores.Transaction;

/// What changes a [Store]. All nodes apply the same commands in the same order.
public sealed interface Command {
    /// Begins a session. Its number is in the [Result].
    ///
    /// @param millis how long the session lives after its last heartbeat
    /// @param owner who alone may use it; empty for the group itself
    record Open(long millis, String owner) implements Command {
        public Open(long millis) {
            this(millis, "");
        }
    }

    /// A heartbeat. Each transaction also counts as one.
    record Renew(long session) implements Command {}

    /// Ends a session, with the keys that are bound to it.
    record Close(long session) implements Command {}

    /// Time went by while a leader led. Sessions end by this time alone, so that none ends early when leaders
    /// change.
    record Elapsed(long millis) implements Command {}

    /// Advances the revision after a restore from a backup, so that tokens still increase and watchers read all
    /// keys again.
    record Advance(long revision) implements Command {}

    /// Does a transaction once.
    ///
    /// @param session whose it is
    /// @param sequence grows by one with each transaction of the session; the same one again is not done again,
    ///     and gives the same result
    /// @param answered the client has the results of all before this one, so they are forgotten
    record Commit(long session, long sequence, long answered, Transaction transaction) implements Command {}
}
