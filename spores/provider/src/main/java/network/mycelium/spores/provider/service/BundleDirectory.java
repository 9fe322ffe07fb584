package network.mycelium.spores.provider.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ServiceScope;

/// The directory of one bundle: the framework makes one of these for each bundle that asks, and takes it away
/// when that one stops, with what it registered and watches.
@Component(scope = ServiceScope.BUNDLE)
public final class BundleDirectory implements Directory {
    private static final Logger LOG = System.getLogger(BundleDirectory.class.getName());

    private final NodeServices services;
    private final Set<AutoCloseable> open = ConcurrentHashMap.newKeySet();

    @Activate
    public BundleDirectory(@Reference NodeServices services) {
        this.services = services;
    }

    @Deactivate
    void closeAll() {
        for (AutoCloseable one : open) {
            try {
                one.close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "cannot close a registration or watch of a stopped bundle", e);
            }
        }
    }

    @Override
    public Registration register(Service service) {
        Registration registration = services.register(service);
        open.add(registration);
        return new Registration() {
            @Override
            public void health(Health health) {
                registration.health(health);
            }

            @Override
            public void close() {
                open.remove(registration);
                registration.close();
            }
        };
    }

    @Override
    public List<Instance> find(String name) {
        return services.find(name);
    }

    @Override
    public List<Instance> lost(String name) {
        return services.lost(name);
    }

    @Override
    public List<String> names() {
        return services.names();
    }

    @Override
    public AutoCloseable watch(String name, Consumer<List<Instance>> listener) {
        AutoCloseable watch = services.watch(name, listener);
        open.add(watch);
        return () -> {
            open.remove(watch);
            watch.close();
        };
    }
}
