package network.mycelium.ram.provider.session;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import network.mycelium.libp2p.Host;
import network.mycelium.ram.core.epoch.End;
import network.mycelium.ram.core.epoch.Part;
import network.mycelium.ram.core.epoch.Primary;
import network.mycelium.ram.core.flow.Throttle;
import network.mycelium.ram.core.message.Reply;
import network.mycelium.ram.provider.memory.Linux;
import network.mycelium.ram.provider.memory.NativeBytes;
import network.mycelium.ram.provider.path.Carrier;
import network.mycelium.ram.provider.path.Target;

/// The epochs of a guest in transit to its backup. The producer blocks here under backpressure. Guarded by the
/// session's lock.
final class Sending implements Primary.Effects, AutoCloseable {
    /// Bytes of an epoch from which it ends as soon as it can: the backup must have room for all of it.
    static final long LARGE = 64 << 20;

    /// Hears with the lock how it goes.
    interface Listener {
        /// A backup can resume from the epoch that is about to end, and from each later one.
        void ends(long now) throws IOException;

        /// The backup has all that the guest sent up to this mark.
        void committed(long mark);

        /// The backup is none.
        void distrust(String why);
    }

    private final Object lock;
    private final Listener listener;
    private final Carrier carrier;
    private final Primary primary = new Primary(this);
    private final Progress progress = new Progress();
    private boolean isEnding;
    private boolean closed;

    Sending(Host host, Target target, Optional<Throttle> throttle, Object lock, Listener listener) {
        this.lock = lock;
        this.listener = listener;
        this.carrier = new Carrier(host, target, throttle, lock, this::replied);
    }

    void start() {
        carrier.start();
    }

    Progress progress() {
        return progress;
    }

    /// Bytes, as packed.
    long sent() {
        return carrier.sent();
    }

    /// The last epoch that the backup has; -1 if it has none.
    long committed() {
        return primary.committed();
    }

    void tick(long now) {
        carrier.tick(now);
        primary.tick(now);
    }

    // What the epochs ask for, without the lock.

    /// Waits until the next epoch may end.
    ///
    /// @return false when there is none any more
    boolean awaitTurn() throws InterruptedException {
        synchronized (lock) {
            while (!closed && (primary.isFull() || primary.epoch() > 0 && primary.committed() < 0)) {
                lock.wait();
            }
            return !closed;
        }
    }

    /// Waits until the epoch is to end: later on a long link, and sooner if it is large.
    ///
    /// @param isUrgent ends the wait; checked whenever the lock is notified
    void awaitDue(long begun, long interval, BooleanSupplier isUrgent) throws InterruptedException {
        synchronized (lock) {
            long due = begun + Math.max(interval, carrier.profile().interval());
            for (long left;
                    (left = due - Linux.micros()) > 0
                            && progress.bytes() < LARGE
                            && !closed
                            && !isUrgent.getAsBoolean(); ) {
                TimeUnit.MICROSECONDS.timedWait(lock, left);
            }
        }
    }

    /// For which part of the time the guest is to be held up.
    double throttle() {
        synchronized (lock) {
            return carrier.throttle();
        }
    }

    /// Adds a part to the current epoch.
    void add(NativeBytes part) throws IOException {
        synchronized (lock) {
            carrier.awaitRoom();
            progress.add(part.bytes().remaining());
            primary.add(part);
        }
    }

    /// A change of the disk, which waits while the epoch before it is sent.
    void addChange(NativeBytes part) throws IOException {
        synchronized (lock) {
            try {
                while (isEnding && !closed) {
                    lock.wait();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("The thread was interrupted", e);
            }
            add(part);
        }
    }

    /// The guest is paused: what it changes from now on belongs to the next epoch.
    void ending() {
        synchronized (lock) {
            isEnding = true;
        }
    }

    /// All parts of the epoch were added.
    ///
    /// @param mark of what the guest has sent until its end
    void end(long mark) throws IOException {
        synchronized (lock) {
            long now = Linux.micros();
            if (primary.epoch() > 0) {
                listener.ends(now);
            }
            progress.end(primary.epoch(), mark, now);
            primary.end(now);
            isEnding = false;
            lock.notifyAll();
        }
    }

    /// Waits until the backup has received all that was added but so many bytes: the guest may add more meanwhile.
    void awaitReceived(long but) throws InterruptedException {
        synchronized (lock) {
            while (!closed && carrier.waiting() > but) {
                lock.wait();
            }
        }
    }

    /// Whether the backup has all that has ended.
    boolean hasAll() {
        synchronized (lock) {
            return primary.committed() == primary.epoch() - 1;
        }
    }

    // What the backup says.

    private void replied(Reply reply) {
        switch (reply) {
            case Reply.Commit(var commit) -> primary.receive(commit, Linux.micros());
            case Reply.Failure(String why) -> distrust(why);
            case Reply.Received _, Reply.Checked _ -> throw new IllegalStateException("the carrier keeps this");
        }
    }

    @Override
    public void carry(Part part) {
        carrier.add(part);
    }

    @Override
    public void send(End end) {
        carrier.add(end);
    }

    @Override
    public void committed(long epoch) {
        if (epoch > 0) {
            carrier.copied();
        }
        progress.committed(epoch, Linux.micros()).ifPresent(listener::committed);
        lock.notifyAll();
    }

    @Override
    public void distrust(String why) {
        listener.distrust(why);
    }

    @Override
    public void close() {
        closed = true;
        carrier.close();
    }
}
