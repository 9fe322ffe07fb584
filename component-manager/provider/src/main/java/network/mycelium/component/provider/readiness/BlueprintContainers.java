package network.mycelium.component.provider.readiness;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.component.provider.framework.BundleTraits;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.readiness.ExtenderFinding.Weight;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/// The state of each bundle's Blueprint container, from the extender's events (OSGi Compendium 121.12). Thread-safe.
final class BlueprintContainers {
    private static final Logger LOG = System.getLogger(BlueprintContainers.class.getName());
    private static final String API = "org.osgi.service.blueprint";

    // The types of BlueprintEvent.
    private static final int CREATING = 1;
    private static final int CREATED = 2;
    private static final int FAILURE = 5;
    private static final int GRACE_PERIOD = 6;
    private static final int WAITING = 7;

    private static final int MANDATORY = 1;

    private final BundleContext context;
    private final ExtenderListener listener = new ExtenderListener(API + ".container.BlueprintListener", this::receive);

    /// By bundle ID, as the other maps; empty once the container is created.
    private final Map<Long, Optional<ExtenderFinding>> states = new ConcurrentHashMap<>();
    /// The filters of the mandatory references of created containers. No event tells that one has lost its service.
    private final Map<Long, List<String>> references = new ConcurrentHashMap<>();

    private final Map<Long, Boolean> declaring = new ConcurrentHashMap<>();

    BlueprintContainers(BundleContext context) {
        this.context = context;
    }

    ExtenderListener listener() {
        return listener;
    }

    private void receive(Object event) throws ReflectiveOperationException {
        var bundle = (Bundle) ExtenderListener.get(event, "getBundle");
        var dependencies = (String[]) ExtenderListener.get(event, "getDependencies");
        String missing = dependencies == null ? "" : String.join(", ", dependencies);
        long id = bundle.getBundleId();
        int type = (int) ExtenderListener.get(event, "getType");
        if (type == WAITING) {
            // It is about one call, and no event follows when that ends.
            return;
        }
        references.remove(id);
        switch (type) {
            case CREATING ->
                states.put(id, Optional.of(ExtenderFinding.underWay("its Blueprint container is being created")));
            case CREATED -> states.put(id, Optional.empty());
            case GRACE_PERIOD -> states.put(id, Optional.of(waitsFor(missing)));
            case FAILURE ->
                states.put(
                        id,
                        Optional.of(ExtenderFinding.failed(
                                "its Blueprint container failed" + (missing.isEmpty() ? "" : " without " + missing),
                                (Throwable) ExtenderListener.get(event, "getCause"))));
            default -> states.remove(id);
        }
        if (!InstalledBundles.isStarted(bundle)) {
            forget(bundle);
        }
    }

    private static ExtenderFinding waitsFor(String filters) {
        return ExtenderFinding.waiting("its Blueprint container waits for " + filters);
    }

    void forget(Bundle bundle) {
        states.remove(bundle.getBundleId());
        references.remove(bundle.getBundleId());
        declaring.remove(bundle.getBundleId());
    }

    /// @param bundle is active
    Optional<ExtenderFinding> finding(Bundle bundle) {
        Optional<ExtenderFinding> state = states.get(bundle.getBundleId());
        if (state != null && listener.isUsed()) {
            return state.or(() -> lostServices(bundle));
        }
        if (!declaring.computeIfAbsent(bundle.getBundleId(), _ -> new BundleTraits(bundle).hasBlueprint())) {
            return Optional.empty();
        }
        if (listener.isUsed()) {
            return Optional.of(ExtenderFinding.starting("the Blueprint extender has not created its container yet"));
        }
        // Libraries ship definitions for those of their users who have Blueprint.
        var traits = new BundleTraits(bundle);
        return Optional.of(ExtenderFinding.waiting(
                        "it requires a Blueprint extender, and none runs; load one, such as the feature aries-blueprint")
                .as(Weight.FINAL)
                .optionalIf(traits.isUsedAsLibrary() || traits.startsItself() || traits.importsOnlyOptionally(API)));
    }

    private Optional<ExtenderFinding> lostServices(Bundle bundle) {
        List<String> filters = references.get(bundle.getBundleId());
        if (filters == null) {
            // A filter that does not match a created container's service has a placeholder or an extension.
            filters = mandatoryReferences(bundle).stream()
                    .filter(this::isRegistered)
                    .toList();
            references.put(bundle.getBundleId(), filters);
        }
        List<String> lost =
                filters.stream().filter(filter -> !isRegistered(filter)).toList();
        return lost.isEmpty() ? Optional.empty() : Optional.of(waitsFor(String.join(", ", lost)));
    }

    private boolean isRegistered(String filter) {
        try {
            return context.getAllServiceReferences(null, filter) != null;
        } catch (InvalidSyntaxException e) {
            LOG.log(Level.DEBUG, "the Blueprint reference {0} is not watched: {1}", filter, e.getMessage());
            return false;
        }
    }

    private List<String> mandatoryReferences(Bundle bundle) {
        List<String> filters = new ArrayList<>();
        for (ServiceReference<?> reference :
                new BundleTraits(bundle).registered(API + ".container.BlueprintContainer")) {
            Object container = context.getService(reference);
            try {
                if (container != null) {
                    addFilters(container, filters);
                }
            } catch (ReflectiveOperationException e) {
                LOG.log(
                        Level.WARNING,
                        "the Blueprint references of " + BundleTraits.id(bundle) + " are not watched",
                        e);
            } finally {
                context.ungetService(reference);
            }
        }
        return filters;
    }

    private static void addFilters(Object container, List<String> filters) throws ReflectiveOperationException {
        ClassLoader loader = container.getClass().getClassLoader();
        Class<?> type = loader.loadClass(API + ".reflect.ServiceReferenceMetadata");
        Object all = loader.loadClass(API + ".container.BlueprintContainer")
                .getMethod("getMetadata", Class.class)
                .invoke(container, type);
        for (Object one : (Collection<?>) all) {
            if ((int) type.getMethod("getAvailability").invoke(one) == MANDATORY
                    && type.getMethod("getInterface").invoke(one) instanceof String service) {
                String more = type.getMethod("getFilter").invoke(one) instanceof String filter && !filter.isBlank()
                        ? (filter.startsWith("(") ? filter : "(" + filter + ")")
                        : "";
                if (type.getMethod("getComponentName").invoke(one) instanceof String name && !name.isEmpty()) {
                    more += "(osgi.service.blueprint.compname=" + name + ")";
                }
                String named = "(objectClass=" + service + ")";
                filters.add(more.isEmpty() ? named : "(&" + named + more + ")");
            }
        }
    }
}
