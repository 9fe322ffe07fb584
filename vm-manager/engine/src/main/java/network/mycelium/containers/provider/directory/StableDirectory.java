package network.mycelium.containers.provider.directory;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.containers.provider.directory.compat.Announcements;
import network.mycelium.containers.provider.directory.compat.PackedIndex;
import network.mycelium.containers.provider.directory.compat.PackedReplica;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.osgi.service.component.annotations.Component;

/// The service directory, across reloads of its provider. Workloads that referred to the provider itself would stop
/// with it. Registrations and watches are renewed when it returns; meanwhile nothing is found. It also packs and
/// unpacks
/// the [Announcements] of replicas. Thread-safe.
@Component(service = StableDirectory.class)
public final class StableDirectory implements Directory {
    private static final Logger LOG = System.getLogger(StableDirectory.class.getName());

    private final Set<Entry> entries = new LinkedHashSet<>();
    private final Announcements announcements = new Announcements(service -> add(new Registered(service)));
    private final AtomicReference<PackedIndex> packed = new AtomicReference<>(new PackedIndex(List.of()));
    /// Null while there is none. Changed under the lock of this, which also guards the entries.
    private volatile Directory provider;

    /// A registration or a watch.
    private abstract class Entry implements AutoCloseable {
        /// Null while it is not open.
        AutoCloseable handle;

        abstract void open(Directory directory);

        @Override
        public void close() {
            AutoCloseable open;
            synchronized (StableDirectory.this) {
                entries.remove(this);
                open = handle;
                handle = null;
            }
            if (open != null) {
                try {
                    open.close();
                } catch (Exception e) {
                    LOG.log(Level.WARNING, "An entry of the service directory was not closed", e);
                }
            }
        }
    }

    private final class Registered extends Entry implements Registration {
        private final Service service;
        private Health health = Health.PASSING;

        Registered(Service service) {
            this.service = service;
        }

        @Override
        void open(Directory directory) {
            Registration registration = directory.register(service);
            handle = registration;
            if (health != Health.PASSING) {
                registration.health(health);
            }
        }

        @Override
        public void health(Health now) {
            synchronized (StableDirectory.this) {
                health = now;
                if (handle instanceof Registration registration) {
                    registration.health(now);
                }
            }
        }
    }

    synchronized void attach(Directory directory) {
        provider = directory;
        for (Entry entry : entries) {
            try {
                entry.open(directory);
            } catch (IllegalStateException e) {
                LOG.log(Level.WARNING, "An entry of the service directory was not renewed: {0}", e.getMessage());
            }
        }
    }

    /// The provider closes what this bundle had opened.
    synchronized void detach() {
        provider = null;
        entries.forEach(entry -> entry.handle = null);
    }

    private synchronized <T extends Entry> T add(T entry) {
        if (provider != null) {
            entry.open(provider);
        }
        entries.add(entry);
        return entry;
    }

    @Override
    public Registration register(Service service) {
        return announcements.register(service);
    }

    /// Announces a replica that runs and is not ready. Only [#replicas] finds it.
    public Registration registerUnready(Service replica) {
        return announcements.registerUnready(replica);
    }

    /// Calls a listener after each change of packed replicas, which [#watch] does not report.
    public AutoCloseable watchPacked(Runnable listener) {
        return watch(PackedReplica.SERVICE, _ -> listener.run());
    }

    @Override
    public AutoCloseable watch(String name, Consumer<List<Instance>> listener) {
        return add(new Entry() {
            @Override
            void open(Directory directory) {
                handle = directory.watch(name, listener);
            }
        });
    }

    @Override
    public List<Instance> find(String name) {
        return replicas().apply(name).stream()
                .filter(one -> one.health() != Health.CRITICAL)
                .toList();
    }

    /// Looks up the replicas of many services. Those that are not ready are included, as critical.
    public Function<String, List<Instance>> replicas() {
        List<Instance> pages = registered(PackedReplica.SERVICE);
        PackedIndex index = packed.updateAndGet(before -> before.of(pages));
        // A replica is listed twice while its node moves it into a page, or replaces that page.
        return name -> Stream.concat(registered(name).stream(), index.find(name).stream())
                .distinct()
                .toList();
    }

    private List<Instance> registered(String name) {
        return Optional.ofNullable(provider).map(now -> now.find(name)).orElse(List.of());
    }

    @Override
    public List<Instance> lost(String name) {
        return Optional.ofNullable(provider).map(now -> now.lost(name)).orElse(List.of());
    }

    @Override
    public List<String> names() {
        return Optional.ofNullable(provider).map(Directory::names).orElse(List.of());
    }
}
