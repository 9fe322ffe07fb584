package network.mycelium.capsules.provider.capsule;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.capsules.core.lineage.Traversal;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Sizes;

/// Answers queries about lineage from the store's index.
final class StoredLineage implements Lineage {
    private static final long MAX_QUERY_BYTES = 96L << 20;

    private final CapsuleStore store;
    private final Supplier<String> network;

    StoredLineage(CapsuleStore store, Supplier<String> network) {
        this.store = store;
        this.network = network;
    }

    @Override
    public List<Capsule> ancestors(Cid id, int limit) {
        return walk(id, Capsule::parents, limit);
    }

    @Override
    public List<Capsule> descendants(Cid id, int limit) {
        return walk(id, capsule -> store.children(capsule.id(), limit), limit);
    }

    private List<Capsule> walk(Cid id, Function<Capsule, List<Cid>> next, int limit) {
        return store.find(id)
                .map(start -> Traversal.nearestFirst(start, next, boundedReader(), limit))
                .orElse(List.of());
    }

    /// Reads the capsules of one query. A limit on their number alone would let large ones fill the heap.
    private Function<Cid, Optional<Capsule>> boundedReader() {
        var bytes = new AtomicLong();
        return id -> {
            Optional<Capsule> capsule = store.read(id);
            if (bytes.addAndGet(capsule.map(found -> found.encoded().length).orElse(0)) > MAX_QUERY_BYTES) {
                throw new IllegalStateException("The query reads more than %s of capsules. Ask for fewer."
                        .formatted(Sizes.text(MAX_QUERY_BYTES)));
            }
            return capsule;
        };
    }

    /// Omits the capsules of a network that this node has left.
    private List<Capsule> load(List<Cid> ids) {
        String current = network.get();
        return ids.stream()
                .map(boundedReader())
                .flatMap(Optional::stream)
                .filter(capsule -> CapsuleLinks.fits(capsule, current))
                .toList();
    }

    @Override
    public List<Capsule> results(Cid action, int limit) {
        return load(store.results(action, limit));
    }

    @Override
    public List<Capsule> producers(Cid content, int limit) {
        return load(store.producers(content, limit));
    }

    @Override
    public List<Capsule> heads(String name) {
        return load(store.heads(name)).stream()
                .sorted(Comparator.comparing((Capsule head) -> head.header().time())
                        .reversed())
                .toList();
    }

    @Override
    public List<Capsule> history(String name, int limit) {
        return load(store.versions(name, limit));
    }

    @Override
    public List<String> names(int limit) {
        return store.names(limit);
    }
}
