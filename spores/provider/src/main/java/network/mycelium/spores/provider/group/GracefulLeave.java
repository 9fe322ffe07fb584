package network.mycelium.spores.provider.group;

import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import network.mycelium.spores.core.raft.membership.Change;
import network.mycelium.spores.provider.raft.Group;

/// How a member goes in good order, so that the others need not notice that it is silent first. Takes little more
/// than an election timeout, for all may go at once: who does not answer in that time will find out by itself.
final class GracefulLeave {

    private GracefulLeave() {}

    static void say(Group group, String self) {
        SortedSet<String> voters = group.status().configuration().voters();
        if (!voters.contains(self) || voters.size() == 1 || group.stopped().isPresent()) {
            return;
        }
        long timeout = group.electionTimeout().toNanos() * 4 / 3;
        long end = System.nanoTime() + Math.max(timeout, TimeUnit.SECONDS.toNanos(1));
        try {
            if (voters.size() == 2) {
                // Both must acknowledge. Only a leader can remove itself, and the other member then continues
                // alone.
                if (!group.status().leads()) {
                    group.takeOver();
                    await(() -> group.status().leads(), end);
                }
                while (group.status().leads() && System.nanoTime() < end && !removed(group, self, end)) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
                }
            } else if (group.status().leads()) {
                String next = group.status().configuration().voters().stream()
                        .filter(voter -> !voter.equals(self))
                        .findFirst()
                        .orElseThrow();
                group.transfer(next).get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
            await(() -> !group.status().leads(), end);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            System.getLogger(GracefulLeave.class.getName())
                    .log(
                            System.Logger.Level.INFO,
                            "this node could not leave the group gracefully: {0}",
                            e.getMessage());
        }
    }

    /// @return whether the change is on its way; it is refused until the leader's first entry is committed
    private static boolean removed(Group group, String self, long end) throws InterruptedException, TimeoutException {
        try {
            group.change(List.of(Change.removed(self))).get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException e) {
            return false;
        }
    }

    private static void await(BooleanSupplier condition, long end) {
        while (!condition.getAsBoolean() && System.nanoTime() < end) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }
}
