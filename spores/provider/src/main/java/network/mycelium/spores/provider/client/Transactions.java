package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Outcome;
import network.mycelium.spores.core.store.Command.Close;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Command.Renew;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.provider.client.Answer.Found;
import network.mycelium.spores.provider.client.Caller.Answered;
import network.mycelium.spores.provider.client.Request.Read;

/// A session as the group has it, and its transactions. Each has a number and is done once, however often it is
/// sent. The group keeps a result until a later transaction says that it came.
///
/// Thread-safe. At most [#MAX_WAITING] transactions are in flight; further ones wait.
final class Transactions {
    /// Less than the results that the group keeps.
    static final int MAX_WAITING = 128;
    /// The group counts the time in steps, so a session may end there by this much earlier than it should.
    static final Duration STEP = Duration.ofSeconds(2);

    private final Caller caller;
    private final long id;
    private final Duration life;
    /// Numbers of those under way; guarded by this, as all that follows.
    private final TreeSet<Long> waiting = new TreeSet<>();

    private long last;
    private boolean ended;
    /// From when the session lives for one life at least, such as the send time of an acknowledged heartbeat.
    private long renewed;

    private Transactions(Caller caller, long id, Duration life, long renewed) {
        this.caller = caller;
        this.id = id;
        this.life = life;
        this.renewed = renewed;
    }

    static Transactions open(Caller caller, Duration life, Duration patience) throws CoordinationException {
        Answered<Done> opened = caller.submit(new Open(life.plus(STEP).toMillis()), patience);
        return new Transactions(caller, opened.answer().revision(), life, opened.sent());
    }

    long id() {
        return id;
    }

    Duration life() {
        return life;
    }

    /// For how long the group keeps it at least; zero once it ended.
    Duration left() {
        return leftAt(System.nanoTime());
    }

    /// As [#left], counted from a moment of [System#nanoTime].
    synchronized Duration leftAt(long nanos) {
        Duration left = life.minusNanos(nanos - renewed);
        return ended || left.isNegative() ? Duration.ZERO : left;
    }

    Outcome commit(Transaction transaction, Duration patience) throws CoordinationException {
        long end = System.nanoTime() + patience.toNanos();
        long sequence = begin(end);
        try {
            Duration left = Duration.ofNanos(end - System.nanoTime());
            Done done = alive(caller.submit(new Commit(id, sequence, oldest(), transaction), left));
            return new Outcome(done.held(), done.revision(), done.found());
        } catch (CoordinationException e) {
            throw noted(e);
        } finally {
            end(sequence);
        }
    }

    void renew(Duration patience) throws CoordinationException {
        try {
            alive(caller.submit(new Renew(id), patience));
        } catch (CoordinationException e) {
            throw noted(e);
        }
    }

    /// Reads the first key of a range, and asks the leader how long the session still lives. A read does not wait for
    /// uncommitted entries, and the group's time pauses behind them. So this extends [#left] while
    /// a heartbeat waits in
    /// the log.
    List<KeyValue> confirm(Range range, Duration timeout) throws CoordinationException {
        Answered<Found> read = caller.askTimed(new Read(range, 1, false, id), timeout, Found.class);
        long millis =
                Math.clamp(read.answer().sessionMillis(), 0, life.plus(STEP).toMillis());
        extend(read.sent() + Duration.ofMillis(millis).minus(STEP).minus(life).toNanos());
        return read.answer().view().keys();
    }

    void close(Duration patience) throws CoordinationException {
        end();
        caller.submit(new Close(id), patience);
    }

    private CoordinationException noted(CoordinationException e) {
        if (e.kind() == Kind.SESSION_ENDED) {
            end();
        }
        return e;
    }

    private synchronized void end() {
        ended = true;
    }

    private Done alive(Answered<Done> sign) {
        extend(sign.sent());
        return sign.answer();
    }

    private synchronized void extend(long from) {
        renewed = Math.max(renewed, from);
    }

    private synchronized long begin(long end) throws CoordinationException {
        while (!waiting.isEmpty() && last - waiting.first() >= MAX_WAITING - 1) {
            long millis = (end - System.nanoTime()) / 1_000_000;
            if (millis <= 0) {
                throw new CoordinationException(
                        Kind.UNAVAILABLE, "the session has " + MAX_WAITING + " transactions in flight already");
            }
            try {
                wait(millis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CoordinationException(Kind.UNAVAILABLE, "the call was interrupted", e);
            }
        }
        waiting.add(++last);
        return last;
    }

    private synchronized long oldest() {
        return waiting.first();
    }

    private synchronized void end(long sequence) {
        waiting.remove(sequence);
        notifyAll();
    }
}
