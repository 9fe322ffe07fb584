package network.mycelium.ipfs.gateway.blocks;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.exchange.BlockSession;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.support.http.HttpException;

/// The blocks of one request. Errors are those that its client is told. For one thread.
public final class RequestBlocks implements BlockSource, AutoCloseable {
    private final HotBlocks hot;
    private final Function<Duration, BlockSession> sessions;
    private final Duration patience;
    private final Set<Multihash> refused;
    private Optional<BlockSession> session = Optional.empty();

    /// @param patience the timeout for a block; zero reads only local blocks
    /// @param refused what this node does not give, wherever it is part of
    public RequestBlocks(
            HotBlocks hot, Function<Duration, BlockSession> sessions, Duration patience, Set<Multihash> refused) {
        this.hot = hot;
        this.sessions = sessions;
        this.patience = patience;
        this.refused = refused;
    }

    /// @throws HttpException 404 if nobody has it, 410 if it is refused here, 504 if nobody gave it in time
    @Override
    public Block get(Cid cid) throws IOException {
        Multihash hash = cid.hash();
        if (refused.contains(hash)) {
            throw new HttpException(410, "This node does not give %s: its operator refuses it".formatted(cid));
        }
        if (hash.code() == Multicodec.IDENTITY.code()) {
            return new Block(cid, hash.digest());
        }
        Optional<byte[]> known = hot.get(hash);
        if (known.isPresent()) {
            return new Block(cid, known.get());
        }
        Block block = fetch(cid);
        hot.put(hash, block.data());
        return block;
    }

    private Block fetch(Cid cid) throws IOException {
        if (session.isEmpty()) {
            session = Optional.of(sessions.apply(patience));
        }
        long begin = System.nanoTime();
        try {
            return session.get().get(cid);
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, "%s cannot be had: %s".formatted(cid, e.getMessage()));
        } catch (IOException e) {
            // Others may still be on their way when the time is nearly over.
            boolean late = System.nanoTime() - begin >= patience.toNanos() / 10 * 9;
            throw late && patience.isPositive()
                    ? new HttpException(504, message(cid, e), Map.of("Retry-After", "60"))
                    : new HttpException(404, message(cid, e));
        }
    }

    private static String message(Cid cid, IOException e) {
        return "The block %s cannot be had: %s".formatted(cid, e.getMessage());
    }

    @Override
    public void expect(Collection<Cid> next) {
        if (session.isPresent()) {
            List<Cid> missing =
                    next.stream().filter(cid -> hot.get(cid.hash()).isEmpty()).toList();
            session.get().expect(missing);
        }
    }

    @Override
    public void close() {
        session.ifPresent(BlockSession::close);
    }
}
