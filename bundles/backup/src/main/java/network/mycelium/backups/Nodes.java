package network.mycelium.backups;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.health.HealthCheck.Problem;

/// The members, as backups know them. Thread-safe.
record Nodes(NetworkIdentity identity, Director director, PeerId peer) {
    private static final int ID_LENGTH = 10;

    /// The end of a member's first peer ID, which neither a new key nor a new name changes.
    static String id(Member member) {
        String first = member.keys().toList().getLast().toString();
        return first.substring(first.length() - ID_LENGTH);
    }

    /// For the names of items.
    static String label(Member member) {
        return member.name().replaceAll("[^A-Za-z0-9._-]", "_") + "-" + id(member);
    }

    Member self() throws IOException {
        return identity.member(peer).orElseThrow(() -> new IOException("this node is not a member of its network"));
    }

    /// This node as the author of a backup. A restore could not tell a clone's backups from the original's.
    Member author() throws IOException {
        if (identity.isCloned(peer)) {
            throw new IOException("two nodes run with this node's key, so neither backs up; stop the copy");
        }
        return self();
    }

    List<Member> members() {
        return identity.members().stream().filter(one -> !one.revoked()).toList();
    }

    List<Member> others() {
        return members().stream().filter(one -> !one.peer().equals(peer)).toList();
    }

    boolean isReachable(Member member) {
        return director.liveNodes().stream()
                .anyMatch(node -> node.peer().equals(member.peer().toString()));
    }

    /// The other members that lack a recent backup.
    ///
    /// @param holders the peer IDs of those that have volumes or disks
    List<Problem> overdue(Schedule schedule, Catalog catalog, Set<String> holders) {
        return others().stream()
                .filter(one -> holders.contains(one.peer().toString())
                        || catalog.lastRuns().containsKey(id(one)))
                .filter(one -> schedule.isOverdue(catalog.lastComplete(id(one)).orElse(one.issued()), Instant.now()))
                .map(one -> new Problem(
                        "the backup of %s is overdue".formatted(one.name()),
                        "start that node and see its `node health`, or revoke it"))
                .toList();
    }

    /// One operator applies the retention and watches the other nodes: the reachable one with the lowest peer ID.
    boolean isSupervisor() throws IOException {
        return self().access() == Access.FULL
                && others().stream()
                        .noneMatch(one ->
                                one.access() == Access.FULL && one.peer().compareTo(peer) < 0 && isReachable(one));
    }
}
