package network.mycelium.spores.provider.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.latent.LatentRecord;
import network.mycelium.spores.core.latent.LatentRecord.Offer;
import network.mycelium.spores.core.service.ServiceIndex;
import network.mycelium.spores.provider.latent.LatentSpore;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The services of all members as this node knows them, and those of its own bundles. Thread-safe.
@Component(service = NodeServices.class, immediate = true)
public final class NodeServices implements LatentSpore.Listener {
    static final int MAX_WATCHES = 1_000;

    private final LatentSpore spore;
    private final ServiceIndex index;
    /// In the order in which they came.
    private final List<Registered> own = new ArrayList<>();

    private final Set<ServiceWatch> watches = ConcurrentHashMap.newKeySet();

    private final class Registered implements Registration {
        private final Service service;
        private Health health = Health.PASSING;

        Registered(Service service) {
            this.service = service;
        }

        @Override
        public void health(Health now) {
            synchronized (own) {
                health = now;
            }
            ownChanged();
        }

        @Override
        public void close() {
            synchronized (own) {
                own.remove(this);
            }
            ownChanged();
        }

        Offer offer() {
            return new Offer(service, health);
        }
    }

    @Activate
    public NodeServices(@Reference LatentSpore spore, @Reference Host host) {
        this.spore = spore;
        this.index = new ServiceIndex(host.id());
    }

    @Activate
    void start() {
        spore.serve(this::offers, this);
    }

    @Deactivate
    void stop() {
        watches.forEach(ServiceWatch::close);
    }

    private List<Offer> offers() {
        synchronized (own) {
            return own.stream().map(Registered::offer).toList();
        }
    }

    Registration register(Service service) {
        var registered = new Registered(service);
        synchronized (own) {
            own.add(registered);
            int bytes = LatentRecord.size(offers());
            if (own.size() > Directory.MAX_SERVICES || bytes > Directory.MAX_BYTES) {
                own.remove(registered);
                throw new IllegalStateException(
                        ("%s is not registered: this node would offer %d services in %d bytes, and the"
                                        + " limit is %d in %d bytes; close one, or shorten attributes")
                                .formatted(
                                        service.name(),
                                        own.size() + 1,
                                        bytes,
                                        Directory.MAX_SERVICES,
                                        Directory.MAX_BYTES));
            }
        }
        ownChanged();
        return registered;
    }

    /// This node's own are found at once, whenever the others hear of them.
    private void ownChanged() {
        offers(spore.self(), offers());
        spore.offersChanged();
    }

    @Override
    public void offers(PeerId member, List<Offer> offers) {
        boolean changed;
        synchronized (index) {
            // Of several that register at once the last one to come here has to see all.
            List<Offer> current = member.equals(spore.self()) ? offers() : offers;
            changed = !index.put(member, current).isEmpty();
        }
        if (changed) {
            watches.forEach(ServiceWatch::look);
        }
    }

    @Override
    public void livingChanged() {
        watches.forEach(ServiceWatch::look);
    }

    Set<PeerId> living() {
        return spore.living();
    }

    List<Instance> find(String name) {
        spore.lookUp(name);
        return serving(name);
    }

    /// As [#find], by what is known already.
    List<Instance> serving(String name) {
        return index.find(name, spore.living()::contains);
    }

    List<Instance> lost(String name) {
        Set<PeerId> living = spore.living();
        return all(name).stream().filter(one -> !living.contains(one.node())).toList();
    }

    /// Also those that look-ups skip.
    List<Instance> all(String name) {
        return index.all(name);
    }

    List<String> names() {
        return index.names().stream().filter(name -> !serving(name).isEmpty()).toList();
    }

    /// Also of services that nobody serves now.
    List<String> allNames() {
        return List.copyOf(index.names());
    }

    AutoCloseable watch(String name, Consumer<List<Instance>> listener) {
        if (watches.size() >= MAX_WATCHES) {
            throw new IllegalStateException(
                    "%d watches of services are open on this node already; close those that are not needed"
                            .formatted(MAX_WATCHES));
        }
        ServiceWatch watch = new ServiceWatch(
                        name, () -> find(name), listener, spore.source().isPresent())
                .start();
        watches.add(watch);
        return () -> {
            watches.remove(watch);
            watch.close();
        };
    }
}
