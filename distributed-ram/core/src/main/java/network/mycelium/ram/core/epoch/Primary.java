package network.mycelium.ram.core.epoch;

import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/// The epochs of a guest that runs, on their way to its backup. One thread at a time; time in microseconds.
public final class Primary {
    /// Epochs that may have ended without an acknowledgement.
    public static final int AHEAD = 2;
    /// After that an end without an answer is told again.
    private static final long REPEAT = 200_000;

    /// What follows from what happened.
    public interface Effects {
        /// Has a part sent until it was received. Its memory is free then, and not before.
        void carry(Part part);

        void send(End end);

        /// The backup has the state at the end of this epoch: what the guest sent until then may go.
        void committed(long epoch);

        /// The backup is none, and is to be left.
        void distrust(String why);
    }

    private record Ended(End end, byte[] proof) {}

    private final Effects effects;
    private final Deque<Ended> ended = new ArrayDeque<>();
    private int[] sums = new int[64];
    private int parts;
    private long epoch;
    private long told;

    public Primary(Effects effects) {
        this.effects = effects;
    }

    /// The current epoch.
    public long epoch() {
        return epoch;
    }

    /// The last one that the backup has; -1 if it has none.
    public long committed() {
        return epoch - ended.size() - 1;
    }

    /// Adds to the current epoch.
    public void add(Payload payload) {
        Part part = Part.of(epoch, parts, payload);
        if (parts == sums.length) {
            sums = Arrays.copyOf(sums, 2 * parts);
        }
        sums[parts++] = part.sum();
        effects.carry(part);
    }

    /// Whether so many epochs wait that none may end now.
    public boolean isFull() {
        return ended.size() >= AHEAD;
    }

    /// Ends the current epoch and begins the next.
    ///
    /// @throws IllegalStateException if too many wait
    public void end(long now) {
        if (isFull()) {
            throw new IllegalStateException("%d checkpoints are not acknowledged".formatted(AHEAD));
        }
        Digest digest = Digest.of(epoch, Arrays.copyOf(sums, parts));
        End end = new End(epoch, parts, digest.told());
        if (ended.isEmpty()) {
            told = now;
        }
        ended.add(new Ended(end, digest.proof()));
        epoch++;
        parts = 0;
        effects.send(end);
    }

    /// The backup says that it has the state at the end of an epoch, and so of all before.
    public void receive(Commit commit, long now) {
        if (commit.epoch() <= committed()) {
            return;
        }
        Optional<Ended> named = ended.stream()
                .filter(each -> each.end().epoch() == commit.epoch())
                .findFirst();
        if (named.isEmpty()) {
            effects.distrust("the standby acknowledged checkpoint %d, which is not complete".formatted(commit.epoch()));
        } else if (!MessageDigest.isEqual(named.get().proof(), commit.proof())) {
            effects.distrust("the standby acknowledged checkpoint %d, but does not have it".formatted(commit.epoch()));
        } else {
            told = now;
            while (committed() < commit.epoch()) {
                effects.committed(ended.remove().end().epoch());
            }
        }
    }

    /// To be called again and again.
    public void tick(long now) {
        if (!ended.isEmpty() && now - told >= REPEAT) {
            told = now;
            ended.forEach(each -> effects.send(each.end()));
        }
    }
}
