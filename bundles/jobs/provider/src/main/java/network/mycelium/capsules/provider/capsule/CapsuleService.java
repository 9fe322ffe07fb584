package network.mycelium.capsules.provider.capsule;

import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.CapsuleException.Reason;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.capsules.core.lineage.Traversal;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.storage.StorageException;

/// Signs capsules, and admits those of others to the store. Thread-safe.
final class CapsuleService implements Capsules {
    /// Ancestors wait in memory until the oldest has arrived. A sync has no such limit, because it sends parents first.
    private static final int MAX_ANCESTOR_BYTES = 8 << 20;

    private static final int REMEMBERED_SIGNATURES = 1024;

    private final CapsuleStore store;
    private final Envelopes envelopes;
    private final Signers signers;
    private final CapsuleProtocol protocol;
    private final Supplier<List<PeerId>> reachable;
    private final Runnable announcer;
    private final InstantSource clock;
    private final Labelled<Counter> stored;
    private final Labelled<Counter> refused;
    /// Orders this node's results.
    private final ReentrantLock chain = new ReentrantLock();
    /// The ids whose signatures were checked last. Guarded by itself.
    private final LinkedHashSet<Cid> checked = new LinkedHashSet<>();

    /// Whether a version was signed since the last [#sync].
    private final AtomicBoolean unannounced = new AtomicBoolean();

    /// @param announcer asks other members to sync from this node
    CapsuleService(
            CapsuleStore store,
            Envelopes envelopes,
            Signers signers,
            CapsuleProtocol protocol,
            Supplier<List<PeerId>> reachable,
            Runnable announcer,
            InstantSource clock,
            Metrics metrics) {
        this.store = store;
        this.envelopes = envelopes;
        this.signers = signers;
        this.protocol = protocol;
        this.reachable = reachable;
        this.announcer = announcer;
        this.clock = clock;
        stored = metrics.counter("mycelium_capsules_added_total", "Capsules that were stored, by origin.", "origin");
        refused = metrics.counter("mycelium_capsules_refused_total", "Capsules of others that were refused.", "reason");
    }

    @Override
    public Capsule sign(CapsuleBody body, List<Cid> given) throws CapsuleException {
        List<Cid> parents = Stream.concat(CapsuleLinks.requiredParents(body).stream(), given.stream())
                .distinct()
                .toList();
        String network = signers.network();
        CapsuleLinks.check(body, parents, id -> find(id, network));
        if (!(body instanceof ResultBody)) {
            return signAndStore(body, network, parents);
        }
        chain.lock();
        try {
            return signAndStore(body, network, parents);
        } finally {
            chain.unlock();
        }
    }

    private Capsule signAndStore(CapsuleBody body, String network, List<Cid> parents) throws CapsuleException {
        boolean isResult = body instanceof ResultBody;
        Capsule capsule;
        try {
            var header = new Capsule.Header(
                    network, clock.instant(), parents, isResult ? store.lastOwnResult() : Optional.empty());
            capsule = CapsuleCodec.sign(envelopes, header, body);
        } catch (IllegalArgumentException e) {
            throw new CapsuleException(Reason.INVALID, "Invalid capsule: " + e.getMessage() + ".", e);
        }
        put(capsule, isResult, "signed");
        if (body instanceof VersionBody) {
            unannounced.set(true);
        }
        return capsule;
    }

    private void put(Capsule capsule, boolean ownResult, String origin) throws CapsuleException {
        try {
            if (store.put(capsule, ownResult)) {
                stored.with(origin).add();
            }
        } catch (StorageException e) {
            throw new CapsuleException(Reason.STORAGE, "The capsule was not stored: " + e.getMessage(), e);
        }
    }

    @Override
    public Capsule verify(byte[] encoded) throws CapsuleException {
        try {
            Capsule capsule = authentic(encoded);
            Standing standing = standing(capsule.signer());
            if (standing != Standing.MEMBER && !(isOfGuest(capsule) && isOfJob(capsule))) {
                throw CapsuleLinks.refusal(capsule, standing);
            }
            return capsule;
        } catch (CapsuleException e) {
            throw counted(e);
        }
    }

    /// A guest's jobs and results are stored, but it has no standing, so its results never count as confirmation.
    private boolean isOfGuest(Capsule capsule) {
        return signers.identity().isGuest(capsule.signer());
    }

    private static boolean isOfJob(Capsule capsule) {
        return capsule.body() instanceof JobBody || capsule.body() instanceof ResultBody;
    }

    private CapsuleException counted(CapsuleException refusal) {
        refused.with(refusal.reason().name().toLowerCase(Locale.ROOT)).add();
        return refusal;
    }

    /// Checks all but the signer's standing.
    private Capsule authentic(byte[] encoded) throws CapsuleException {
        Cid id = CapsuleCodec.idOf(encoded);
        boolean known;
        synchronized (checked) {
            known = checked.contains(id);
        }
        Capsule capsule =
                known || store.has(id) ? CapsuleCodec.decode(encoded) : CapsuleCodec.verify(encoded, envelopes::verify);
        synchronized (checked) {
            if (checked.add(id) && checked.size() > REMEMBERED_SIGNATURES) {
                checked.removeFirst();
            }
        }
        CapsuleLinks.checkNetwork(capsule, signers.network());
        return capsule;
    }

    @Override
    public Capsule add(byte[] encoded, List<PeerId> sources) throws CapsuleException {
        Capsule capsule = verify(encoded);
        if (store.has(capsule.id())) {
            return capsule;
        }
        try {
            String network = signers.network();
            for (Capsule next : Traversal.parentsFirst(withMissingAncestors(capsule, sources))) {
                CapsuleLinks.check(next.body(), next.parents(), id -> find(id, network));
                put(next, false, "received");
            }
            return capsule;
        } catch (CapsuleException e) {
            throw counted(e);
        }
    }

    private List<Capsule> withMissingAncestors(Capsule capsule, List<PeerId> sources) throws CapsuleException {
        List<Capsule> all = new ArrayList<>(List.of(capsule));
        Set<Cid> seen = new HashSet<>();
        Set<Cid> missing = new LinkedHashSet<>();
        Consumer<Capsule> want = child -> child.parents().stream()
                .filter(id -> seen.add(id) && !store.has(id))
                .forEach(missing::add);
        want.accept(capsule);
        long bytes = 0;
        while (!missing.isEmpty()) {
            for (byte[] encoded : download(List.copyOf(missing), sources, Reason.MISSING_ANCESTOR)) {
                Capsule ancestor = authentic(encoded);
                if (isOfGuest(capsule) && !isOfJob(ancestor)) {
                    throw new CapsuleException(
                            Reason.INVALID, "The ancestors of a guest's capsule must be jobs and results.");
                }
                bytes += CapsuleCodec.weight(ancestor);
                all.add(ancestor);
                missing.remove(ancestor.id());
                want.accept(ancestor);
            }
            if (bytes > MAX_ANCESTOR_BYTES) {
                throw new CapsuleException(
                        Reason.MISSING_ANCESTOR,
                        "More than 8 MiB of the ancestors of %s are missing. Run `lineage sync`."
                                .formatted(capsule.id()));
            }
        }
        return all;
    }

    /// Returns what the first peer sends that has any of the capsules.
    private Collection<byte[]> download(List<Cid> ids, List<PeerId> sources, Reason failure) throws CapsuleException {
        String problem = "";
        IOException cause = null;
        for (PeerId peer : sources) {
            try {
                Map<Cid, byte[]> received = peer.equals(signers.self()) ? Map.of() : protocol.download(peer, ids);
                if (!received.isEmpty()) {
                    return received.values();
                }
            } catch (IOException e) {
                problem = " The request to %s failed: %s".formatted(signers.name(peer), e.getMessage());
                cause = e;
            }
        }
        String what = failure == Reason.NOT_FOUND ? "capsule" : "ancestor";
        throw new CapsuleException(
                failure,
                "The %s %s is not on this node, and no peer sent it.%s".formatted(what, ids.getFirst(), problem),
                cause);
    }

    @Override
    public Optional<Capsule> find(Cid id) {
        return store.find(id);
    }

    private Optional<Capsule> find(Cid id, String network) {
        return store.find(id).filter(capsule -> CapsuleLinks.fits(capsule, network));
    }

    @Override
    public Capsule fetch(Cid id, List<PeerId> sources) throws CapsuleException {
        Optional<Capsule> local = find(id);
        if (local.isPresent()) {
            return local.get();
        }
        if (!CapsuleCodec.isId(id)) {
            throw new CapsuleException(Reason.NOT_FOUND, "%s is not the id of a capsule.".formatted(id));
        }
        List<PeerId> peers = sources.isEmpty() ? reachable.get() : sources;
        return add(download(List.of(id), peers, Reason.NOT_FOUND).iterator().next(), peers);
    }

    @Override
    public Cid resolve(String text) throws CapsuleException {
        return CapsuleIds.resolve(text, store);
    }

    @Override
    public void sync() throws CapsuleException {
        try {
            store.flush();
        } catch (StorageException e) {
            throw new CapsuleException(Reason.STORAGE, "The capsules were not written: " + e.getMessage(), e);
        }
        if (unannounced.getAndSet(false)) {
            announcer.run();
        }
    }

    @Override
    public Cid idOf(Action action) {
        return CapsuleCodec.idOf(action);
    }

    @Override
    public Standing standing(PeerId signer) {
        return signers.standing(signer);
    }
}
