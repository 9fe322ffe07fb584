package network.mycelium.spores.provider.group;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.provider.backup.Backup;
import network.mycelium.spores.provider.group.GroupLogs.Journal;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.surroundings.ClusterView;
import network.mycelium.spores.provider.surroundings.Founding;
import network.mycelium.spores.provider.surroundings.Reports;

/// How a group without a majority would continue, and what that may lose.
///
/// @param journal this node's present one
/// @param preview for the operator who must confirm it; it may read a whole journal
public record ForcePlan(Founding founding, Journal journal, Supplier<String> preview) {
    /// Whether no reachable node has any of the group's data.
    public boolean isEmpty() {
        return founding.last().index() == 0;
    }

    /// @param store what this node's journal holds
    /// @throws IllegalStateException if there is nothing to force
    static ForcePlan of(ClusterView network, Journal journal, Group group, Supplier<Store> store) {
        Reports reports = Reports.of(network, journal.group());
        if (!group.status().leader().isEmpty()) {
            throw new IllegalStateException(
                    "The primary spore has a majority and a leader: there is nothing to force.");
        }
        if (reports.leader().isPresent()) {
            throw new IllegalStateException(
                    ("%s reports that it leads the primary spore, so there is nothing to force. If `spore status` on"
                                    + " that node shows no leader, its report is outdated: try again in a few seconds.")
                            .formatted(
                                    network.name(reports.leader().orElseThrow().peer())));
        }
        Configuration known = group.status().configuration();
        String own = journal.member(network);
        Reports.Survivor heir = reports.latest(known, new Reports.Survivor(own, group.last()));
        if (heir.last().index() == 0 && !reports.members().isEmpty()) {
            throw new IllegalStateException(
                    "%s is a member of the group and has not reported its log yet. Try again in a few seconds."
                            .formatted(network.name(reports.members().getFirst().toString())));
        }
        return new ForcePlan(
                new Founding(journal.epoch() + 1, heir.member(), heir.last()),
                journal,
                () -> String.join(
                        "\n",
                        voters(network, known, group.silence()) + LostMajority.withoutJournal(known, network, reports),
                        data(network, heir, heir.member().equals(own) ? Optional.of(store.get()) : Optional.empty()),
                        "Writes that only unreachable voters have are lost. If they are only cut off, they may still"
                                + " acknowledge writes.",
                        "When they return, they save their keys in state/spores/ and join the new group."));
    }

    private static String voters(ClusterView network, Configuration known, Duration silence) {
        List<String> silent = LostMajority.silent(known, network);
        String voters = known.voters().isEmpty()
                ? "It does not know the voters."
                : "Unreachable voters: %s (%d of %d)."
                        .formatted(
                                silent.isEmpty() ? "none" : String.join(", ", silent),
                                silent.size(),
                                known.voters().size());
        return "This node has had no contact with a leader for %d s. %s".formatted(silence.toSeconds(), voters);
    }

    private static String data(ClusterView network, Reports.Survivor heir, Optional<Store> store) {
        if (heir.last().index() == 0) {
            return "No reachable node has data of the group. The new group begins with no keys.";
        }
        String keys = store.map(found ->
                        ": %d keys, revision %d".formatted(Backup.of(found).ordinaryKeys(), found.revision()))
                .orElse("");
        return "The new group continues with the log of %s, up to entry %d%s."
                .formatted(network.name(Peers.node(heir.member())), heir.last().index(), keys);
    }
}
