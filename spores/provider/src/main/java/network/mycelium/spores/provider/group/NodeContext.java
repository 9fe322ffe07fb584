package network.mycelium.spores.provider.group;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.provider.backup.Backup;
import network.mycelium.spores.provider.backup.SavedKeys;
import network.mycelium.spores.provider.raft.MemberContext;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.spores.provider.surroundings.ClusterView;

/// The network and the saved keys, as one journal's member uses them.
///
/// @param member its name in the group
record NodeContext(ClusterView network, SavedKeys saved, String group, String member) implements MemberContext {
    private static final Logger LOG = System.getLogger(NodeContext.class.getName());

    @Override
    public boolean admits(PeerId peer) {
        return network.belongs(peer.toString());
    }

    @Override
    public boolean isCloned(PeerId peer) {
        return network.isCloned(peer.toString());
    }

    /// An uncommitted end of the log is ordinary after a power cut, so its file replaces the one before.
    @Override
    public void retain(DurableState state, boolean committed) {
        Position last = GroupLogs.last(state);
        String name = group + "-" + Peers.mark(member) + (committed ? "-" + last.term() + "-" + last.index() : "");
        try {
            Path file = saved.journal(name, committed, Backup.of(GroupLogs.store(state)));
            LOG.log(
                    committed ? Level.ERROR : Level.INFO,
                    "the leader lacks {0} entries of this node; the keys that it had are saved in {1}",
                    committed ? "committed" : "the last",
                    file);
        } catch (IOException e) {
            if (committed) {
                throw new UncheckedIOException(
                        "the leader lacks committed entries, and they cannot be saved in " + saved.directory(), e);
            }
            LOG.log(Level.WARNING, "the entries that the leader replaces cannot be saved in " + saved.directory(), e);
        }
    }
}
