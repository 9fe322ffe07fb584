package network.mycelium.ram.provider.session;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.ram.Standby;
import network.mycelium.ram.core.epoch.Backup;
import network.mycelium.ram.core.epoch.Commit;
import network.mycelium.ram.core.epoch.Part;
import network.mycelium.ram.core.message.Codec;
import network.mycelium.ram.core.message.Opening.Begin;
import network.mycelium.ram.core.message.Piece;
import network.mycelium.ram.core.message.PieceCodec;
import network.mycelium.ram.core.message.Reply;
import network.mycelium.ram.core.pair.Answer;
import network.mycelium.ram.core.pair.Ask;
import network.mycelium.ram.core.pair.Pair;
import network.mycelium.ram.provider.memory.Copy;
import network.mycelium.ram.provider.memory.Linux;
import network.mycelium.ram.provider.memory.NativeBytes;
import network.mycelium.ram.provider.path.Line;

/// The copy of a guest that runs elsewhere.
///
/// The copy, what is staged for it and the replies are guarded by the backup, all else by this: to apply an epoch takes
/// long, and questions are answered meanwhile. Who has the lock of the backup never takes that of this.
public final class BackupSession implements Side, Backup.Effects, Pair.Effects {
    private static final Logger LOG = System.getLogger(BackupSession.class.getName());
    private static final int TICK_MILLIS = 10;
    /// An epoch may change all memory, and some of it is sent ahead more than once.
    private static final int TIMES_MEMORY = 2;
    /// What the guest writes to its disk in an epoch, and what waited for this node when the epoch was to end.
    private static final long DISK = 2 * Sending.LARGE;
    /// For this long after the primary was last healthy, no other node has restarted the guest.
    private static final long FRESH = 5_000_000;
    /// By then the primary has continued alone, or the guest was restarted, so the standby is discarded.
    private static final long STALE = 30_000_000;

    private final SessionContext node;
    private final Begin begin;
    private final PeerId primary;
    private final Standby standby;
    private final Copy copy;
    private final Backup backup;
    private final Pair pair;
    private final Questions questions;
    private final GuestFence fence;
    /// Of the thread that has the lock of the backup.
    private final List<Reply> replies = new ArrayList<>();
    /// The same.
    private boolean isComplete;
    /// Read without the lock by who takes pieces.
    private volatile boolean isOver;
    /// When a question was put to which the primary said that it has not gone on alone.
    private long together = Linux.micros();

    /// @param standby is closed with this session, unless the guest resumes in it
    public BackupSession(SessionContext node, Begin begin, PeerId primary, Standby standby) throws IOException {
        this.node = node;
        this.begin = begin;
        this.primary = primary;
        this.standby = standby;
        this.copy = new Copy(standby);
        this.backup = new Backup(TIMES_MEMORY * begin.memory() + DISK, this);
        this.pair = new Pair(node.failureTimeoutMicros().getAsLong(), Long.MIN_VALUE, this::isUsable, this);
        this.questions = new Questions(node, primary, begin.session(), this::answered);
        this.fence = new GuestFence(begin.guest(), node, this::locked);
    }

    public BackupSession start() {
        questions.start();
        Thread.ofPlatform().daemon().name("copy of " + begin.guest()).start(this::watch);
        return this;
    }

    /// Waits while an epoch is applied, because a guest cannot resume from half of one.
    private boolean isUsable() {
        synchronized (backup) {
            return backup.isUsable();
        }
    }

    private synchronized void locked(Runnable action) {
        action.run();
    }

    private void watch() {
        try {
            synchronized (this) {
                while (!isOver || pair.keepsFence()) {
                    look(Linux.micros());
                    wait(TICK_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look(long now) {
        if (pair.isTogether() && (!standby.isReady() || now - together > STALE)) {
            close();
        } else if (!pair.isAlone() || standby.isSettled()) {
            pair.tick(now);
        }
    }

    public String guest() {
        return begin.guest();
    }

    public PeerId primary() {
        return primary;
    }

    /// The last epoch that it has; 0 while it is being copied.
    public long epochs() {
        synchronized (backup) {
            return Math.max(0, backup.committed());
        }
    }

    @Override
    public PeerId other() {
        return primary;
    }

    /// Takes what comes on a stream until that ends, or this copy does: a primary that is in its first copy asks
    /// nothing yet, and hears of the end when it opens the next stream.
    ///
    /// @param salt empty if nobody is between
    public void serve(Stream stream, byte[] salt) throws IOException {
        var line = Line.accept(stream, begin.key(), salt);
        var message = new byte[PieceCodec.MAX];
        for (int size; (size = line.read(message)) >= 0 && !isOver; ) {
            Piece piece = PieceCodec.piece(message, size);
            if (piece instanceof Piece.Check(long number)) {
                // At once, whatever is being applied.
                line.write(Codec.encode(new Reply.Checked(number)));
                continue;
            }
            List<Reply> told;
            synchronized (backup) {
                receive(piece);
                told = List.copyOf(replies);
                replies.clear();
            }
            for (Reply reply : told) {
                line.write(Codec.encode(reply));
            }
        }
    }

    private void receive(Piece piece) {
        switch (piece) {
            case Piece.Part part -> {
                var own = new Part(part.epoch(), part.number(), part.sum(), new NativeBytes(part.content()));
                if (backup.receive(own)) {
                    replies.addFirst(new Reply.Received(part.epoch(), part.number()));
                }
            }
            case Piece.End(var end) -> backup.receive(end);
            case Piece.Check _ -> throw new IllegalStateException("it was already answered");
        }
    }

    private synchronized void answered(Answer answer) {
        if (answer.standing() == Answer.Standing.TOGETHER) {
            together = Math.max(together, answer.number());
        }
        pair.receive(answer);
    }

    @Override
    public synchronized Optional<Answer> asked(Ask ask) {
        return pair.asked(ask);
    }

    @Override
    public void apply(Part part) throws IOException {
        copy.apply(part.payload().bytes());
    }

    @Override
    public void send(Commit commit) {
        replies.add(new Reply.Commit(commit));
        if (!isComplete && backup.isUsable()) {
            isComplete = true;
            standby.complete();
        }
    }

    @Override
    public void failed(String why) {
        LOG.log(Level.WARNING, "the standby of {0} is unusable: {1}", begin.guest(), why);
        replies.add(new Reply.Failure(why));
    }

    @Override
    public void ask(Ask ask) {
        questions.put(ask);
    }

    @Override
    public void takeFence() {
        LOG.log(Level.INFO, "{0} is unreachable; {1} fails over to this node", primary, begin.guest());
        fence.take(pair);
    }

    @Override
    public void giveFence() {
        fence.give();
    }

    @Override
    public void goOn() {
        try {
            if (!over()) {
                throw new IOException("its standby is unusable");
            }
            if (!pair.keepsFence() && Linux.micros() - together > FRESH) {
                throw new IOException("it may have restarted elsewhere, because its node was unreachable for too long");
            }
            node.marks().add(begin.session());
            standby.resume(copy.devices());
            pair.wentOn();
            LOG.log(Level.INFO, "{0} resumes on this node from checkpoint {1}", begin.guest(), backup.committed());
        } catch (IOException e) {
            LOG.log(Level.ERROR, "%s cannot resume on this node".formatted(begin.guest()), e);
            forget();
            pair.couldNot();
            standby.close();
        }
    }

    private void forget() {
        try {
            node.marks().remove(begin.session());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot record on disk that {0} did not resume: {1}", begin.guest(), e.getMessage());
        }
    }

    @Override
    public void end() {
        over();
        standby.close();
    }

    /// Changes the copy no more.
    ///
    /// @return whether a guest can resume from it
    private boolean over() {
        isOver = true;
        questions.close();
        notifyAll();
        synchronized (backup) {
            boolean isUsable = backup.isUsable();
            backup.close();
            try {
                copy.close();
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "cannot close the memory of {0}: {1}", begin.guest(), e.getMessage());
            }
            return isUsable;
        }
    }

    @Override
    public synchronized boolean isOver() {
        return isOver && !pair.keepsFence();
    }

    /// Gives the copy up, which the primary hears when it asks.
    @Override
    public synchronized void close() {
        if (!isOver) {
            pair.couldNot();
            end();
        }
    }
}
