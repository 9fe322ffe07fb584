package network.mycelium.ipfs.replication.mfs;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.exchange.Session;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Hold;
import network.mycelium.libp2p.multiformats.Cid;

/// Stores versions as internal pins, which users can neither list nor remove.
record PinnedVersions(BlockStore store, Exchange exchange) implements VersionStore {
    private static final String OWNER = "mfs";

    @Override
    public Workspace open(Duration timeout) {
        Session session = exchange.open(timeout);
        Hold hold = store.hold();
        return new Workspace() {
            @Override
            public Block get(Cid cid) throws IOException {
                return cid.equals(TreeVersion.EMPTY.root()) ? TreeVersion.EMPTY_DIRECTORY : session.get(cid);
            }

            @Override
            public void expect(Collection<Cid> next) {
                session.expect(next);
            }

            @Override
            public void put(Block block) throws IOException {
                hold.put(block);
            }

            @Override
            public void close() {
                session.close();
                hold.close();
            }
        };
    }

    @Override
    public void pin(Cid root, BlockSource source) throws IOException {
        store.pins().addInternal(OWNER, root, source);
    }

    @Override
    public void unpin(Cid root) {
        store.pins().removeInternal(root);
    }

    @Override
    public List<Cid> pinned() {
        return store.pins().internal(OWNER);
    }
}
