package network.mycelium.spores.provider.group;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.provider.group.GroupLogs.Journal;
import network.mycelium.spores.provider.surroundings.ClusterView;
import network.mycelium.spores.provider.surroundings.Founding;
import network.mycelium.spores.provider.surroundings.Reports;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StorageFullException;

/// With which journal this node takes part in a group: its own one there, that of an older group of which it is the
/// heir, or a new one.
final class Succession {
    private static final Logger LOG = System.getLogger(Succession.class.getName());

    private final ClusterView network;
    private final GroupLogs logs;

    Succession(ClusterView network, GroupLogs logs) {
        this.network = network;
        this.logs = logs;
    }

    /// @param journals all that this node has, of any group
    Journal journal(Founding said, List<Journal> journals) {
        return journals.stream()
                .filter(journal -> journal.group().equals(said.group()))
                .findFirst()
                .filter(this::isUsable)
                // The first member may have died while it wrote the beginning.
                .filter(journal -> journals.size() == 1
                        || !said.member().equals(journal.member(network))
                        || logs.hasBegun(journal))
                .orElseGet(() -> successor(
                        said,
                        journals.stream()
                                .filter(journal -> !journal.group().equals(said.group()))
                                .toList()));
    }

    /// What a member is that has nothing yet, or has all that an older group had.
    private Journal successor(Founding said, List<Journal> before) {
        Optional<Journal> heir = before.stream()
                .filter(old -> said.member().equals(old.member(network)))
                .filter(old -> !logs.isRetained(new Journal(said.group(), old.mark())))
                .findFirst();
        if (heir.isPresent()) {
            var next = new Journal(said.group(), heir.get().mark());
            logs.begin(next, said.member(), heir);
            return next;
        }
        return new Journal(said.group(), logs.newMark());
    }

    /// Removes the journal of an earlier group, once its keys are in the later group or in a backup file. Otherwise it
    /// stays, and the next start tries again.
    void retire(Journal old, Founding said) {
        try {
            if (!said.member().equals(old.member(network))) {
                DurableState state = logs.state(logs.open(old));
                DroppedTail.tell(old.group(), said, state);
                logs.save(old, state, DroppedTail.diverges(old.epoch(), said, state))
                        .ifPresent(file -> LOG.log(
                                Level.WARNING, "the keys of the group {0} are saved in {1}", old.group(), file));
            }
            logs.remove(old);
        } catch (IOException | StorageException e) {
            LOG.log(Level.WARNING, "the journal of the group " + old.group() + " stays: its keys cannot be saved", e);
        }
    }

    /// Takes the journal of a member out of use after a committed change has removed that member.
    void removed(Journal journal) {
        try {
            LOG.log(Level.INFO, "the keys that this node had are saved in {0}", logs.saveRemoved(journal));
        } catch (IOException | StorageException e) {
            LOG.log(Level.WARNING, "the keys that this node had are only in its retained journal", e);
        }
        logs.retain(journal);
    }

    /// A damaged journal is replaced once another node reports that it leads. That report may be old, so the journal is
    /// retained.
    private boolean isUsable(Journal journal) {
        try {
            logs.state(logs.open(journal));
            return true;
        } catch (StorageException e) {
            if (e instanceof StorageFullException
                    || Reports.of(network, journal.group()).leader().isEmpty()) {
                throw e;
            }
            LOG.log(
                    Level.WARNING,
                    "the journal of the group is damaged; it is retained, and a new one is filled by the leader",
                    e);
            logs.retain(journal);
            return false;
        }
    }
}
