package network.mycelium.containers.core.mirror;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.containers.core.mirror.Follower.Phase;

/// Decides which copies join and leave a volume, and its in-sync set.
///
/// @param flushes the number of the writer's last flush
record RecordChange(VolumeWriter.Options options, CopyNodes nodes, long flushes, long now) {
    /// How long a node may take to accept its first copy.
    private static final long FIRST_TIMEOUT = 30_000;

    /// @return empty if the record is to stay as it is
    Optional<VolumeRecord> of(VolumeRecord record, Collection<Follower> followers) {
        Set<String> current = new LinkedHashSet<>(List.of(record.writer()));
        current.addAll(peers(followers, one -> one.phase == Phase.CURRENT));
        Set<String> inSync = new LinkedHashSet<>(record.inSync());
        inSync.addAll(current);
        Set<String> late = peers(followers, this::isLate);
        if (inSync.stream().filter(one -> !late.contains(one)).count() >= options.minCopies()) {
            inSync.removeAll(late);
        }
        List<String> members = nodes.members(record, options.copies(), current, peers(followers, this::isLost));
        inSync.retainAll(members);
        return List.copyOf(inSync).equals(record.inSync()) && members.equals(record.members())
                ? Optional.empty()
                : Optional.of(record.with(members, inSync));
    }

    private static Set<String> peers(Collection<Follower> followers, Predicate<Follower> which) {
        return followers.stream()
                .filter(which)
                .map(one -> one.peer)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// A copy that misses no flush stays in sync, and so can take over later. One that is catching up gets longer.
    private boolean isLate(Follower one) {
        boolean isGone = !one.hasReached(Phase.REBUILDING) && !nodes.reachable().contains(one.peer);
        return one.flushed < flushes
                && one.phase != Phase.CURRENT
                && (isGone || now - one.behindSince >= (one.hasReplied ? Follower.MAX_SILENCE : one.timeout(now)));
    }

    private boolean isLost(Follower one) {
        long limit = one.untried ? Math.min(options.replaceMillis(), FIRST_TIMEOUT) : options.replaceMillis();
        return !one.hasReached(Phase.REBUILDING) && now - one.behindSince >= limit;
    }
}
