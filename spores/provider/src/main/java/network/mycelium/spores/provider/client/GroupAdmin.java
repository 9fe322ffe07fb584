package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.core.raft.MemberProgress;

/// Operator requests to the Raft group, from any node. A thread-safe service within this bundle. Calls block up to
/// their timeout.
public interface GroupAdmin {
    /// How the group is, as one of its members knows it.
    ///
    /// @param leader name of the leader; empty if none is known
    /// @param voters names of those who elect and commit. A name begins with the peer id, see `raft.Peers`
    /// @param learners names of those who only follow yet
    /// @param bytes that keys and values take, of the limit
    /// @param members the progress of all members if the leader answered, else of the one that did; none from an
    ///     earlier version
    /// @param time that member's clock, in milliseconds since 1970; 0 from an earlier version
    record GroupState(
            String leader,
            List<String> voters,
            List<String> learners,
            long term,
            long revision,
            long bytes,
            long limit,
            List<MemberState> members,
            long time) {
        public Optional<MemberState> member(String name) {
            return members.stream()
                    .filter(member -> member.progress().member().equals(name))
                    .findFirst();
        }

        /// Refuses a feature that members of an earlier version would not honour as leaders.
        ///
        /// @throws CoordinationException INVALID if there is such a member, UNAVAILABLE without a leader
        public void requireUpgraded(String feature) throws CoordinationException {
            if (time == 0
                    || members.stream().anyMatch(member -> member.progress().outdated())) {
                throw new CoordinationException(
                        Kind.INVALID,
                        feature + " requires this version of the component spores on all members of the group:"
                                + " finish the upgrade first");
            }
            if (member(leader).isEmpty()) {
                throw new CoordinationException(Kind.UNAVAILABLE, "the primary spore has no leader that answers");
            }
        }
    }

    /// @param cloned whether two running nodes have its key
    record MemberState(MemberProgress progress, boolean cloned) {}

    /// As the leader knows it if that answers, else as any member does.
    GroupState state(Duration patience) throws CoordinationException;

    /// Has the leader give its place to another voter; the state is that before it went.
    ///
    /// @param to the beginning of its name; empty for any
    GroupState transfer(String to, Duration patience) throws CoordinationException;

    /// How long a lease has to be to outlast the group's measured delays; zero if the group is fast. Does not block.
    Duration leaseTime();

    /// Raises the revision, so that fencing tokens keep growing after a restore from a backup.
    void advance(long revision, Duration patience) throws CoordinationException;
}
