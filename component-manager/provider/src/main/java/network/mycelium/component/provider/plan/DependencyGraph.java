package network.mycelium.component.provider.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import network.mycelium.component.provider.framework.Wires;
import org.osgi.framework.Constants;
import org.osgi.framework.Filter;
import org.osgi.framework.namespace.BundleNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;

/// Which bundle needs which: by wires, those of the framework or of a resolution, and by services, from a requirement
/// to a bundle that declares the service in the consumer's class space.
///
/// The core needs no service of a component. A part of it may wait for one, such as a listener, but a bundle that
/// uses the core does not keep that component by this.
public final class DependencyGraph {
    private final Set<Resource> available;
    private final Set<Resource> leaving;
    private final Function<Resource, Collection<Resource>> preferred;
    /// By the bundle that declares the requirement.
    private final Map<Resource, List<Wire>> wires = new HashMap<>();
    private final Map<Resource, Map<Requirement, Resource>> services = new HashMap<>();

    public DependencyGraph(
            Collection<? extends Resource> available, Map<Resource, List<Wire>> planned, Set<Resource> leaving) {
        this(available, planned, leaving, consumer -> List.of());
    }

    /// @param available what is or will be installed
    /// @param planned wires that take the place of the framework's
    /// @param leaving bundles that provide a service only where no other bundle can
    /// @param preferred the service providers that a consumer keeps if it can
    DependencyGraph(
            Collection<? extends Resource> available,
            Map<Resource, List<Wire>> planned,
            Set<Resource> leaving,
            Function<Resource, Collection<Resource>> preferred) {
        this.available = new LinkedHashSet<>(available);
        this.leaving = leaving;
        this.preferred = preferred;
        for (Resource resource : available) {
            planned.getOrDefault(resource, List.of()).forEach(this::add);
            for (Wire wire : Wires.of(resource)) {
                boolean stays = Wires.isDynamic(wire.getRequirement())
                        ? !leaving.contains(provider(wire))
                        : !planned.containsKey(wire.getRequirement().getResource());
                if (stays) {
                    add(wire);
                }
            }
        }
    }

    /// The same graph without some wires.
    DependencyGraph without(Predicate<Wire> dropped) {
        var graph = new DependencyGraph(List.of(), Map.of(), leaving, preferred);
        graph.available.addAll(available);
        wires.values().forEach(some -> some.stream().filter(dropped.negate()).forEach(graph::add));
        return graph;
    }

    Set<Resource> available() {
        return available;
    }

    private void add(Wire wire) {
        if (Wires.isWired(wire.getRequirement())) {
            wires.computeIfAbsent(wire.getRequirement().getResource(), r -> new ArrayList<>())
                    .add(wire);
        }
    }

    static Resource provider(Wire wire) {
        return wire.getCapability().getResource();
    }

    List<Wire> wires(Resource requirer) {
        return wires.getOrDefault(requirer, List.of());
    }

    /// The resource and all that it needs, each after what it needs itself.
    public Set<Resource> closure(Resource root) {
        return closure(List.of(root), resource -> true);
    }

    /// @param followed false for bundles at which the search ends; they are not in the result
    Set<Resource> closure(Collection<? extends Resource> roots, Predicate<Resource> followed) {
        Set<Resource> done = new LinkedHashSet<>();
        Set<Resource> seen = new HashSet<>();
        roots.forEach(root -> visit(root, followed, seen, done));
        return done;
    }

    /// Some resources, each after those it needs.
    public List<Resource> inStartOrder(Collection<Resource> resources) {
        Set<Resource> done = closure(sorted(resources), resource -> true);
        done.retainAll(new HashSet<>(resources));
        return List.copyOf(done);
    }

    private void visit(Resource resource, Predicate<Resource> followed, Set<Resource> seen, Set<Resource> done) {
        if (!available.contains(resource) || !followed.test(resource) || !seen.add(resource)) {
            return;
        }
        if (!Resources.isCore(resource)) {
            Set<Resource> needs = new HashSet<>(services(resource).values());
            wires(resource).forEach(wire -> needs.add(provider(wire)));
            sorted(needs).forEach(needed -> visit(needed, followed, seen, done));
        }
        done.add(resource);
    }

    private static List<Resource> sorted(Collection<Resource> resources) {
        return resources.stream().sorted(Comparator.comparing(Resources::id)).toList();
    }

    /// The bundle from which another one loads the classes of a package, if that is known.
    Optional<Resource> source(Resource resource, String name) {
        Optional<Resource> required = Optional.empty();
        for (Wire wire : wires(resource)) {
            Capability capability = wire.getCapability();
            if (name.equals(capability.getAttributes().get(PackageNamespace.PACKAGE_NAMESPACE))) {
                return Optional.of(provider(wire));
            }
            if (capability.getNamespace().equals(BundleNamespace.BUNDLE_NAMESPACE)
                    && Resources.exports(provider(wire)).contains(name)) {
                required = Optional.of(provider(wire));
            }
        }
        return required.or(
                () -> Optional.of(resource).filter(r -> Resources.exports(r).contains(name)));
    }

    /// The provider of each service that a bundle requires and somebody declares.
    Map<Requirement, Resource> services(Resource consumer) {
        return services.computeIfAbsent(consumer, c -> {
            Map<Requirement, Resource> found = new HashMap<>();
            for (Requirement requirement : consumer.getRequirements(null)) {
                if (!Wires.isWired(requirement) && !Wires.isOptional(requirement)) {
                    serviceProvider(consumer, requirement).ifPresent(provider -> found.put(requirement, provider));
                }
            }
            return found;
        });
    }

    private Optional<Resource> serviceProvider(Resource consumer, Requirement requirement) {
        Collection<Resource> kept = preferred.apply(consumer);
        Filter filter = Resources.filter(requirement);
        return available.stream()
                .filter(provider -> provider.getCapabilities(requirement.getNamespace()).stream()
                        .anyMatch(c -> filter.matches(c.getAttributes()) && sharesClasses(consumer, c)))
                .max(Comparator.comparing((Resource r) -> r == consumer)
                        .thenComparing(r -> !leaving.contains(r))
                        .thenComparing(kept::contains)
                        .thenComparing(r -> kept.stream().anyMatch(k -> Resources.haveOneName(k, r)))
                        .thenComparing(r -> Offer.of(r, filter))
                        .thenComparing(Resources::version)
                        .thenComparing(Resources::id, Comparator.reverseOrder()));
    }

    /// Whether the framework shows a service to a consumer (OSGi Core 5.12.1).
    private boolean sharesClasses(Resource consumer, Capability service) {
        return Resources.packages(service.getAttributes().get(Constants.OBJECTCLASS))
                .allMatch(name -> {
                    Optional<Resource> own = source(consumer, name);
                    Optional<Resource> other = source(service.getResource(), name);
                    return own.isEmpty() || other.isEmpty() || own.equals(other);
                });
    }

    /// What a bundle offers for a requirement, the better the greater: by ranking, then what was registered first
    /// (OSGi Core 5.2.5). What is not registered yet comes after what is.
    private record Offer(int ranking, long id) implements Comparable<Offer> {
        static Offer of(Resource resource, Filter filter) {
            return Resources.registered(resource).stream()
                    .filter(filter::match)
                    .map(service -> new Offer(
                            service.getProperty(Constants.SERVICE_RANKING) instanceof Integer ranking ? ranking : 0,
                            (long) service.getProperty(Constants.SERVICE_ID)))
                    .max(Comparator.naturalOrder())
                    .orElse(new Offer(0, Long.MAX_VALUE));
        }

        @Override
        public int compareTo(Offer other) {
            int byRanking = Integer.compare(ranking, other.ranking);
            return byRanking != 0 ? byRanking : Long.compare(other.id, id);
        }
    }

    public static String id(Resource resource) {
        return Resources.id(resource);
    }
}
