package network.mycelium.kubernetes.provider.node;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statements;
import network.mycelium.kubernetes.core.api.GarbageCollector;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.ObjectStore;
import network.mycelium.kubernetes.provider.server.WriteAudit;
import network.mycelium.kubernetes.provider.store.CharterAuthority;
import network.mycelium.kubernetes.provider.store.NetworkRestore;
import network.mycelium.kubernetes.provider.store.SignedStore;
import network.mycelium.kubernetes.provider.store.StoreFollower;
import network.mycelium.kubernetes.provider.store.StoreRepair;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;

/// Runs the store while the node is in a network. It registers [ObjectStore] and [ControllerWrites] once it has read
/// the objects.
@Component(immediate = true, configurationPid = KubernetesConfig.PID, service = StoreComponent.class)
public final class StoreComponent {
    private static final Logger LOG = System.getLogger(StoreComponent.class.getName());
    private static final String LOG_NAME = "objects";
    private static final long LOG_QUOTA = 512L << 20;
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofSeconds(30);
    /// While this node writes, one poll fetches the events of several writes. A caller that waits ends the pause.
    private static final Duration ECHO_PAUSE = Duration.ofMillis(50);

    private static final Duration REPAIR_INTERVAL = Duration.ofSeconds(5);
    private static final Duration COLLECT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration COLLECT_SPACING = Duration.ofMillis(100);

    final SignedStore store;
    final StoreRepair repair;
    final ControllerWrites writes;
    final WriteAudit audit;
    private final BundleContext context;
    private final Stores stores;
    private final StoreFollower follower;
    private final NetworkRestore restore;
    private final GarbageCollector collector;
    private final ControlLoop following = ControlLoop.adaptive("kubernetes store", RETRY, this::follow);
    private final ControlLoop repairing = ControlLoop.every("kubernetes repair", REPAIR_INTERVAL, this::repair);
    private final ControlLoop collecting = ControlLoop.adaptive("kubernetes garbage collector", RETRY, this::collect);
    private final List<ServiceRegistration<?>> registrations = new CopyOnWriteArrayList<>();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private volatile long maxBytes;
    private volatile boolean followed;
    private volatile boolean loaded;

    @Activate
    public StoreComponent(
            BundleContext context,
            KubernetesConfig config,
            @Reference Coordination coordination,
            @Reference Envelopes envelopes,
            @Reference NetworkIdentity identity,
            @Reference Charters charters,
            @Reference Statements statements,
            @Reference SealedStatements sealed,
            @Reference Stores stores) {
        this.context = context;
        this.stores = stores;
        modified(config);
        Clock clock = Clock.systemUTC();
        var authority =
                new CharterAuthority(identity.network().orElseThrow().id(), envelopes, charters, statements, sealed);
        store = new SignedStore(
                coordination, authority, stores.log(LOG_NAME, new Log.Options(LOG_QUOTA, true)), clock, () -> maxBytes);
        follower = new StoreFollower(store);
        store.whenLagging(following::wake);
        repair = store.repair();
        restore = new NetworkRestore(Path.of(context.getProperty("mycelium.home")), store);
        writes = new ControllerWrites(store, clock, UUID::randomUUID);
        collector = new GarbageCollector(store, writes, clock);
        store.listen(change -> {
            if (GarbageCollector.isRelevant(change)) {
                collecting.wakeSpaced(COLLECT_SPACING);
            }
        });
        audit = new WriteAudit(identity::note).start();
        following.start();
        repairing.start();
        collecting.start();
    }

    @Modified
    void modified(KubernetesConfig config) {
        maxBytes = (long) Math.clamp(config.max_mib(), 1, 48) << 20;
    }

    private Duration follow() {
        if (!followed && restore.isRunning()) {
            return RETRY;
        }
        boolean onlyOwnWrites;
        try {
            onlyOwnWrites = follower.step(POLL);
        } catch (CoordinationException e) {
            problems.put("store", "the primary spore (the Raft group) is unavailable: " + e.getMessage());
            return RETRY;
        }
        problems.remove("store");
        if (!followed) {
            loaded = !restore.awaitsAdoption();
            followed = true;
            collecting.wake();
        }
        return onlyOwnWrites ? ECHO_PAUSE : Duration.ZERO;
    }

    private void repair() {
        try {
            store.flush();
            if (loaded) {
                repair.pass();
            }
            problems.remove("repair");
        } catch (CoordinationException | StatusException | StorageException e) {
            problems.put("repair", e.getMessage());
        }
    }

    /// Until it succeeds, neither clients nor controllers see the objects: they would create the missing ones again.
    private void adoptRestored() {
        try {
            if (restore.awaitsAdoption()) {
                restore.adopt();
            }
            problems.remove("restore");
            loaded = true;
        } catch (IOException | CoordinationException | StatusException e) {
            problems.put("restore", "the restored objects are not signed yet: " + e.getMessage());
        }
    }

    /// It also registers the services, so that they appear with the system namespaces. The thread that follows the
    /// store cannot do that, because a component that writes on activation would wait for it.
    private Duration collect() {
        if (followed && !loaded) {
            adoptRestored();
        }
        if (!loaded) {
            return RETRY;
        }
        try {
            if (store.isWritable()) {
                collector.pass();
            }
            problems.remove("collector");
        } catch (StatusException e) {
            problems.put("collector", e.getMessage());
        }
        if (registrations.isEmpty() && !collecting.isClosed()) {
            // Controllers must not mistake an undecrypted Secret for a missing one.
            repair();
            registrations.add(context.registerService(ControllerWrites.class, writes, null));
            registrations.add(context.registerService(ObjectStore.class, store, null));
        }
        return problems.containsKey("collector") ? RETRY : COLLECT_INTERVAL;
    }

    boolean isLoaded() {
        return loaded;
    }

    /// Why the store is not up to date. The other loops fail too while the group is unavailable.
    List<String> problems() {
        return Optional.ofNullable(problems.get("store"))
                .map(List::of)
                .orElseGet(() -> problems.values().stream().distinct().toList());
    }

    @Deactivate
    void close() throws InterruptedException {
        collecting.cancel();
        collecting.join(Coordination.TIMEOUT);
        registrations.reversed().forEach(ServiceRegistration::unregister);
        for (ControlLoop loop : List.of(repairing, following)) {
            loop.cancel();
            loop.join();
        }
        try {
            store.flush();
        } catch (StorageException e) {
            LOG.log(Level.WARNING, "the local copy of the Kubernetes objects is incomplete: {0}", e.getMessage());
        }
        stores.close(LOG_NAME);
        try {
            audit.close();
        } catch (IdentityException e) {
            LOG.log(Level.WARNING, "writes of Kubernetes objects are missing from the audit log: {0}", e.getMessage());
        }
    }
}
