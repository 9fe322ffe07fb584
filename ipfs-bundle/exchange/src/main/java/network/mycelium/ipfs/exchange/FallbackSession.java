package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Asks the members for blocks, and external peers from the first block that no member sends. For one thread.
public final class FallbackSession implements BlockSession {
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    private final BlockStore store;
    private final Exchange network;
    private final Session members;
    private final Session external;
    private final Duration timeout;
    private final Predicate<Cid> isPrivate;
    private Duration headStart = HEAD_START;
    private boolean staysInside;
    private boolean isOutside;

    /// @param timeout for a block
    /// @param isPrivate once it accepts a block, the session asks only members
    public FallbackSession(
            BlockStore store, Exchange network, Exchange outside, Duration timeout, Predicate<Cid> isPrivate) {
        this.store = store;
        this.network = network;
        this.members = network.open(timeout);
        this.external = outside.open(timeout);
        this.timeout = timeout;
        // What a federated network exports to this one is not public either.
        this.isPrivate = isPrivate.or(cid -> network.imports().source(cid).isPresent());
        this.staysInside = timeout.isZero();
    }

    @Override
    public Block get(Cid cid) throws IOException {
        if (isOutside) {
            return (store.has(cid) || !isPrivate.test(cid) ? external : members).get(cid);
        }
        staysInside = staysInside || isPrivate.test(cid);
        if (staysInside || store.has(cid)) {
            return members.get(cid);
        }
        // The request to the members stays open. Whichever side stores the block ends the wait of both.
        var request = new FutureTask<>(() -> members.get(cid));
        Thread.ofVirtual().name("bitswap members first").start(request);
        try {
            Optional<Block> found = network.isConnected() ? waitFor(request) : Optional.empty();
            if (found.isPresent()) {
                // A member that has one block probably has the next, however slow it is.
                headStart = timeout.dividedBy(2);
                return found.get();
            }
            isOutside = true;
            return external.get(cid);
        } finally {
            request.cancel(true);
        }
    }

    private Optional<Block> waitFor(Future<Block> request) throws InterruptedIOException {
        try {
            return Optional.of(request.get(headStart.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException | ExecutionException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a block is fetched");
        }
    }

    @Override
    public void expect(Collection<Cid> next) {
        if (isOutside) {
            external.expect(next.stream().filter(isPrivate.negate()).toList());
        } else {
            members.expect(next);
        }
    }

    @Override
    public void close() {
        external.close();
        members.close();
    }
}
