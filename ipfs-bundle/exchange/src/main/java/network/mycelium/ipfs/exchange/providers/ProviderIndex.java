package network.mycelium.ipfs.exchange.providers;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Presence.Present;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.wire.Delimited;

/// Finds blocks inside a network. Three live members store each partition of the index, see [Keepers]. A block is
/// announced again before its record expires, and when these members change. Thread-safe.
///
/// | bound | value | at the bound |
/// |---|---|---|
/// | blocks that this node announces | 65,536; 48 hours after the last announcement | refused: announce only roots |
/// | records that it keeps for others | 32,768, 16 providers of a block | the provider with the most loses its oldest |
/// | a request | 1,000 blocks, 128 KiB, 5 s | refused |
public final class ProviderIndex implements ContentRouting, AutoCloseable {
    /// What members speak about this.
    public static final String PROTOCOL = "/mycelium/ipfs/providers/1.0.0";

    private static final Logger LOG = System.getLogger(ProviderIndex.class.getName());
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration LOOK = Duration.ofSeconds(30);
    /// Members come and go several at once.
    private static final Duration SETTLE = Duration.ofSeconds(1);

    private final Host host;
    private final Presence presence;
    private final Predicate<PeerId> admitted;
    private final Keepers keepers = new Keepers();
    /// Guarded by itself.
    private final ProviderTable table = new ProviderTable();

    private final Provided provided = new Provided();
    private final List<AutoCloseable> registrations = new ArrayList<>();
    private final ControlLoop loop =
            ControlLoop.every("ipfs providers", LOOK, this::republish).delayed();

    /// Does nothing before [#start()].
    ///
    /// @param admitted the members that may use the index, and store parts of it
    public ProviderIndex(Host host, Presence presence, Predicate<PeerId> admitted) {
        this.admitted = admitted;
        this.host = host;
        this.presence = presence;
    }

    /// Begins to keep its part of the index, and to tell of its own blocks.
    public ProviderIndex start() {
        registrations.add(host.handle(PROTOCOL, this::answer));
        loop.start();
        registrations.add(presence.listen(() -> loop.wakeAfter(SETTLE)));
        return this;
    }

    private void answer(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        if (presence.state(peer) == Presence.State.DEAD) {
            throw new IOException("%s is not a live member, so its announcements are ignored".formatted(peer));
        }
        if (!admitted.test(peer)) {
            throw new IOException("%s has no access to the index of providers".formatted(peer));
        }
        stream.timeout(PATIENCE);
        for (byte[] bytes; (bytes = Delimited.readOrEnd(stream.input(), ProviderRequest.MAX)) != null; ) {
            ProviderRequest request;
            try {
                request = ProviderRequest.parse(bytes);
            } catch (IllegalArgumentException e) {
                throw new IOException("%s sent an invalid provider request: %s".formatted(peer, e.getMessage()), e);
            }
            Delimited.write(stream, new ProviderAnswer(take(peer, request)).toBytes());
        }
    }

    private List<PeerId> take(PeerId peer, ProviderRequest request) {
        long now = System.nanoTime();
        synchronized (table) {
            request.provided().forEach(hash -> table.add(peer, hash, now));
            return request.wanted()
                    .map(hash -> table.find(hash, now, id -> presence.state(id) != Presence.State.DEAD))
                    .orElse(List.of());
        }
    }

    @Override
    public void provide(Cid content) throws IOException {
        long now = System.nanoTime();
        if (!provided.add(content.hash(), now)) {
            throw new IOException("%d blocks are already announced, so %s is not: announce only roots"
                    .formatted(Provided.MAX, content));
        }
        keepers.update(living());
        if (tell(List.of(content.hash()), now) == 0) {
            throw new IOException("no member stored the announcement of %s; it will be retried".formatted(content));
        }
    }

    private List<PeerId> living() {
        List<PeerId> living = new ArrayList<>();
        presence.present().forEach(member -> living.add(member.peer()));
        living.removeIf(admitted.negate());
        if (living.isEmpty()) {
            living.add(host.id());
        }
        return living;
    }

    private void republish() {
        keepers.update(living());
        long now = System.nanoTime();
        tell(provided.all(now), now);
        synchronized (table) {
            table.expire(now);
        }
    }

    /// Tells the keepers of these what they do not know, or will soon forget.
    ///
    /// @return how many took something
    private int tell(Collection<Multihash> hashes, long now) {
        Map<PeerId, List<Multihash>> news = provided.news(hashes, keepers, now);
        int took = 0;
        for (Map.Entry<PeerId, List<Multihash>> each : news.entrySet()) {
            took += tell(each.getKey(), each.getValue(), now) ? 1 : 0;
        }
        return news.isEmpty() ? 1 : took;
    }

    private boolean tell(PeerId keeper, List<Multihash> hashes, long now) {
        try {
            for (int from = 0; from < hashes.size(); from += ProviderRequest.MAX_HASHES) {
                List<Multihash> some = hashes.subList(from, Math.min(hashes.size(), from + ProviderRequest.MAX_HASHES));
                ask(keeper, ProviderRequest.provide(some));
                provided.told(keeper, some, now);
            }
            return true;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot announce blocks to {0}: {1}", keeper, e.getMessage());
            return false;
        }
    }

    private List<PeerId> ask(PeerId keeper, ProviderRequest request) throws IOException {
        if (keeper.equals(host.id())) {
            return take(keeper, request);
        }
        try (Stream stream = host.connect(keeper, addresses(keeper)).open(PROTOCOL)) {
            stream.timeout(PATIENCE);
            Delimited.write(stream, request.toBytes());
            return ProviderAnswer.parse(Delimited.read(stream.input(), ProviderAnswer.MAX))
                    .providers();
        } catch (IllegalArgumentException e) {
            throw new IOException("%s sent an invalid response: %s".formatted(keeper, e.getMessage()), e);
        }
    }

    private List<Multiaddr> addresses(PeerId peer) {
        return presence.present().stream()
                .filter(member -> member.peer().equals(peer))
                .findFirst()
                .map(Present::addresses)
                .orElse(List.of());
    }

    @Override
    public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) throws IOException {
        keepers.update(living());
        List<PeerId> asked = keepers.of(content.hash(), Keepers.ASKED);
        Set<PeerId> told = new HashSet<>();
        IOException failure = null;
        int answers = 0;
        ExecutorService each = Executors.newVirtualThreadPerTaskExecutor();
        try {
            var results = new ExecutorCompletionService<List<PeerId>>(each);
            for (PeerId keeper : asked) {
                var _ = results.submit(() -> ask(keeper, ProviderRequest.find(content.hash())));
            }
            for (int i = 0; i < asked.size(); i++) {
                try {
                    for (PeerId peer : results.take().get()) {
                        if (told.add(peer)) {
                            found.accept(peer, addresses(peer));
                        }
                    }
                    answers++;
                } catch (ExecutionException e) {
                    failure = new IOException(
                            "cannot find providers of %s: %s"
                                    .formatted(content, e.getCause().getMessage()),
                            e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while looking up " + content);
        } finally {
            each.shutdownNow();
        }
        if (answers == 0 && failure != null) {
            throw failure;
        }
    }

    /// How many records it keeps for others and itself.
    public int kept() {
        synchronized (table) {
            return table.size();
        }
    }

    @Override
    public void close() throws IOException {
        loop.close();
        for (AutoCloseable registration : registrations) {
            try {
                registration.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while stopping the provider index");
            } catch (Exception e) {
                throw new IOException("cannot unregister the provider index: " + e.getMessage(), e);
            }
        }
        registrations.clear();
    }
}
