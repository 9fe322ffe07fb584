package network.mycelium.ram.provider.session;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.ram.Guest;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;
import network.mycelium.ram.core.message.Opening.Begin;
import network.mycelium.ram.core.pair.Answer;
import network.mycelium.ram.core.pair.Answer.Standing;
import network.mycelium.ram.core.pair.Ask;
import network.mycelium.ram.core.pair.Pair;
import network.mycelium.ram.provider.memory.Linux;
import network.mycelium.ram.provider.path.Target;

/// A guest that runs here and has its copy elsewhere. All state is guarded by this.
public final class PrimarySession implements Side, Replica, Sending.Listener, Pair.Effects {
    private static final Logger LOG = System.getLogger(PrimarySession.class.getName());
    private static final int TICK_MILLIS = 10;
    /// Before a disk that took nothing is tried again.
    private static final long AGAIN = 1_000_000;
    /// How long a node that stops waits for the backup.
    private static final long LEAVE = 1_000_000;

    private static final String PAUSED = "not protected: paused";

    private final SessionContext node;
    private final Guest guest;
    private final PeerId backup;
    private final Begin begin;
    private final Replication.Owner owner;
    private final Sending sending;
    private final Questions questions;
    private final GuestFence fence;
    private final Epochs epochs;
    private Pair pair;
    /// When to retry persisting the decision to continue.
    private long writesAgain = Long.MAX_VALUE;

    private boolean isOver;
    /// The guest's program, if the replication rests until it is resumed; else 0.
    private long paused;

    private String state = "copies";

    /// @param begin what the backup was told, or would have been
    /// @param interval between two epochs
    public PrimarySession(
            SessionContext node, Guest guest, PeerId backup, Begin begin, Duration interval, Replication.Owner owner) {
        this.node = node;
        this.guest = guest;
        this.backup = backup;
        this.begin = begin;
        this.owner = owner;
        var target = new Target(backup, begin.session(), begin.key(), node.between());
        this.sending = new Sending(node.host(), target, node.throttle().get(), this, this);
        this.questions = new Questions(node, backup, begin.session(), this::answered);
        this.fence = new GuestFence(guest.name(), node, this::locked);
        this.epochs = new Epochs(this, sending, guest, interval);
    }

    /// Begins to copy.
    public synchronized PrimarySession start() {
        sending.start();
        // Platform threads: virtual ones would wait while all CPUs are busy, and the other node would time out.
        Thread.ofPlatform().daemon().name("session of " + guest.name()).start(this::watch);
        epochs.start();
        return this;
    }

    /// Resumes a session from before this process started: the guest may have failed over.
    public synchronized PrimarySession reclaim() {
        guest.output().hold();
        state = "waits for the backup";
        pair = new Pair(timeoutMicros(), Long.MIN_VALUE, () -> true, this);
        pair.keep();
        epochs.staysPaused();
        questions.start();
        Thread.ofPlatform().daemon().name("session of " + guest.name()).start(this::watch);
        return this;
    }

    private synchronized void locked(Runnable action) {
        action.run();
    }

    private void watch() {
        try {
            synchronized (this) {
                while (!isOver || pair != null && pair.keepsFence()) {
                    long now = Linux.micros();
                    if (!isOver) {
                        sending.tick(now);
                    }
                    if (pair != null) {
                        pair.tick(now);
                    }
                    if (now >= writesAgain) {
                        goOn();
                    }
                    wait(TICK_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void ends(long now) throws IOException {
        if (pair == null) {
            // From here on, the backup may have a state to resume from.
            node.bonds().add(guest.name(), begin.session(), backup);
            pair = new Pair(timeoutMicros(), now, () -> true, this);
            questions.start();
        }
    }

    @Override
    public void committed(long mark) {
        guest.output().release(mark);
        // An acknowledgement can arrive after the session has ended.
        if (!isOver) {
            state = "protected";
        }
    }

    /// The session cannot continue: the guest is gone, or cannot be paused.
    ///
    /// @param hasFailed whether that was unintended: the backup then takes over, as when this side has no state
    synchronized void broken(String why, boolean hasFailed) {
        boolean hasCopy = !isOver && pair != null && pair.isTogether() && sending.committed() > 0;
        // A guest that may not run was killed by its watchdog, and its standby may not resume either.
        if (hasFailed && hasCopy && owner.mayRun()) {
            LOG.log(Level.WARNING, "{0} has failed on this node and fails over to its standby: {1}", guest.name(), why);
            pair.couldNot();
            over();
            owner.failed();
            return;
        }
        state = why;
        LOG.log(Level.WARNING, "{0} is not replicated any more: {1}", guest.name(), why);
        stop();
    }

    private synchronized void answered(Answer answer) {
        pair.receive(answer);
    }

    @Override
    public synchronized Optional<Answer> asked(Ask ask) {
        if (!owner.mayRun()) {
            return Optional.empty();
        }
        return pair == null ? Optional.of(new Answer(ask.number(), Standing.TOGETHER)) : pair.asked(ask);
    }

    @Override
    public void distrust(String why) {
        if (isOver) {
            // It says that it has no copy any more, as it was told to.
            return;
        }
        LOG.log(Level.WARNING, "the standby of {0} is abandoned: {1}", guest.name(), why);
        state = why;
        stop();
    }

    // Negotiates which side continues.

    @Override
    public void ask(Ask ask) {
        questions.put(ask);
    }

    @Override
    public void takeFence() {
        state = "waits for the backup";
        fence.take(pair);
    }

    @Override
    public void giveFence() {
        fence.give();
    }

    @Override
    public void goOn() {
        writesAgain = Long.MAX_VALUE;
        try {
            node.marks().add(begin.session());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} waits, because the disk cannot be written: {1}", guest.name(), e.getMessage());
            writesAgain = Linux.micros() + AGAIN;
            return;
        }
        pair.wentOn();
        finish();
    }

    @Override
    public void end() {
        over();
        owner.moved();
    }

    /// The guest continues here, and its output is released.
    private void finish() {
        over();
        guest.disk().tellNobody();
        guest.output().flow();
        epochs.resume();
        if (paused == 0) {
            owner.unprotected(state);
        } else {
            state = PAUSED;
        }
    }

    private void over() {
        isOver = true;
        try {
            node.bonds().remove(guest.name());
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "the standby of {0} will be queried again after a restart: {1}",
                    guest.name(),
                    e.getMessage());
        }
        sending.close();
        questions.close();
        notifyAll();
    }

    @Override
    public synchronized boolean isOver() {
        // Who has paused it need not know that the guest has ended.
        return hasEnded() && (paused == 0 || ProcessHandle.of(paused).isEmpty());
    }

    private boolean hasEnded() {
        return isOver && (pair == null || !pair.keepsFence());
    }

    @Override
    public synchronized void stop() {
        if (isOver) {
            paused = 0;
        } else if (pair != null) {
            pair.keep();
        } else {
            finish();
        }
    }

    /// Leaves the backup as [#stop] does, and is there until the guest ends or has another copy.
    public synchronized void pause() {
        if (!isOver) {
            paused = guest.memory().process();
            stop();
        }
    }

    /// Whether the guest can have a copy again.
    public synchronized boolean isPaused() {
        return paused != 0 && hasEnded();
    }

    /// What makes a copy again.
    public interface Again {
        Replica replicate(Guest guest, PeerId backup, Replication.Owner owner) throws IOException;
    }

    /// @throws IOException in one line for people; it is paused still
    public Replica resume(Again again) throws IOException {
        Replica replica = again.replicate(guest, backup, owner);
        stop();
        return replica;
    }

    @Override
    public synchronized void migrate() {
        if (paused != 0) {
            throw new IllegalStateException(
                    "%s has no standby to migrate to: `ram resume %1$s` creates one.".formatted(guest.name()));
        }
        epochs.stopAfterNext();
        notifyAll();
    }

    /// The guest is paused, and the backup has all of it.
    synchronized void give() {
        pair.give();
        notifyAll();
    }

    @Override
    public String deployment() {
        return guest.deployment();
    }

    @Override
    public String guest() {
        return guest.name();
    }

    @Override
    public PeerId backup() {
        return backup;
    }

    @Override
    public PeerId other() {
        return backup;
    }

    @Override
    public synchronized Status status() {
        return new Status(
                state,
                sending.committed(),
                sending.progress().lag(),
                epochs.dirty(),
                epochs.pauses(),
                sending.progress().held(),
                sending.sent(),
                epochs.throttle(),
                epochs.how());
    }

    /// Leaves the backup if that answers in time. Else the guest stays held, until this node knows more.
    @Override
    public synchronized void close() {
        stop();
        long until = Linux.micros() + LEAVE;
        try {
            while (!isOver && Linux.micros() < until) {
                wait(TICK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!isOver) {
            LOG.log(Level.WARNING, "{0} is paused until its standby responds", guest.name());
            isOver = true;
            sending.close();
            questions.close();
        }
    }

    /// Shorter than the standby's, so that the primary requests the fence first: staying in place costs least.
    private long timeoutMicros() {
        return node.failureTimeoutMicros().getAsLong() * 3 / 4;
    }
}
