package network.mycelium.containers.provider.deploy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.run.LocalDeployments;
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.containers.runtime.Container;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// On which nodes the containers of a deployment are. Thread-safe.
@Component(service = ReplicaLocator.class)
public final class ReplicaLocator {
    /// Behind its number a replica of a blue-green deployment has its revision.
    private static final Pattern NUMBER = Pattern.compile("-(\\d+)(-r\\d+)?$");

    private final Supplier<List<ServiceView>> services;
    private final Director director;
    private final Function<String, Optional<Place>> here;

    @Activate
    public ReplicaLocator(
            @Reference Services services,
            @Reference Director director,
            @Reference LocalDeployments deployments,
            @Reference Engine engine) {
        this(
                services::all,
                director,
                name -> deployments.find(name).map(Container::id).map(id -> new Place(id, engine.node(), id)));
    }

    /// @param here containers of this node, also by their own names
    ReplicaLocator(Supplier<List<ServiceView>> services, Director director, Function<String, Optional<Place>> here) {
        this.services = services;
        this.director = director;
        this.here = here;
    }

    /// @param name of the replica
    /// @param node its peer id
    /// @param container what that node knows it by
    public record Place(String name, String node, String container) {}

    /// By the instances' names.
    public Collection<String> deployments() {
        return services.get().stream()
                .filter(ServiceView::ownsReplicas)
                .map(ReplicaLocator::instance)
                .toList();
    }

    private static String instance(ServiceView view) {
        return Deployment.instance(view.name(), view.namespace());
    }

    /// Those that serve first. One that never did is told by no node, and its log tells why: it is where it should run.
    ///
    /// @param words `DEPLOYMENT`, or `DEPLOYMENT/REPLICA` with a replica's name or number, or its node's name; or a
    ///     container of this node
    /// @return at least one
    /// @throws IllegalArgumentException if there is none, with what there is
    public List<Place> of(String words) {
        return now(words).filter(chosen -> !chosen.isEmpty()).orElseThrow(() -> missing(words));
    }

    /// The error for a selector that matches no replica.
    public IllegalArgumentException missing(String selector) {
        String[] parts = selector.split("/", 2);
        if (now(selector).isEmpty()) {
            return new IllegalArgumentException(
                    "There is no deployment %s. See `container services`.".formatted(parts[0]));
        }
        List<String> names =
                now(parts[0]).orElse(List.of()).stream().map(Place::name).toList();
        return new IllegalArgumentException(
                names.isEmpty() || parts.length == 1
                        ? "%s has no running replica. See `container services %s`.".formatted(parts[0], parts[0])
                        : "%s has no replica %s; there are: %s."
                                .formatted(parts[0], parts[1], String.join(", ", names)));
    }

    /// What people call a node; its peer id if it is not known.
    public String name(String peer) {
        return director.nodes().stream()
                .filter(node -> node.peer().equals(peer))
                .map(Director.NodeReport::name)
                .findFirst()
                .orElse(peer);
    }

    /// As [#of], for somebody who looks again and again.
    ///
    /// @return those that there are now, perhaps none; empty if nobody wants any
    public Optional<List<Place>> now(String words) {
        int plus = words.indexOf('+');
        if (plus >= 0) {
            // The replica's node resolves the name of an init container or a sidecar.
            return now(words.substring(0, plus))
                    .map(places -> places.stream()
                            .map(place ->
                                    new Place(place.name(), place.node(), place.container() + words.substring(plus)))
                            .toList());
        }
        String[] parts = words.split("/", 2);
        return services.get().stream()
                .filter(ServiceView::ownsReplicas)
                .filter(each -> instance(each).equals(parts[0]) || each.key().equals(parts[0]))
                .findFirst()
                .map(view -> chosen(view, parts))
                .or(() -> here.apply(words).map(List::of));
    }

    private List<Place> chosen(ServiceView view, String... parts) {
        Map<String, String> nodes = new HashMap<>();
        director.nodes().forEach(node -> nodes.put(node.peer(), node.name()));
        return all(view, nodes).stream()
                .filter(place -> parts.length == 1
                        || place.name().equals(parts[1])
                        || number(place.name()).equals(parts[1])
                        || parts[1].equals(nodes.get(place.node())))
                .toList();
    }

    /// The number in a replica's name; the whole name if it has none.
    static String number(String name) {
        Matcher number = NUMBER.matcher(name);
        return number.find() ? number.group(1) : name;
    }

    private List<Place> all(ServiceView view, Map<String, String> nodes) {
        String instance = instance(view);
        Optional<Directive> directive = director.directives().stream()
                .filter(one -> one.key().equals(DeploymentDirectives.key(instance)))
                .findFirst();
        List<Replica> known = view.replicas().stream()
                .sorted(Comparator.comparing((Replica replica) -> !replica.serving()))
                .toList();
        if (directive
                .filter(one -> one.spread().layout() == ReplicaLayout.ORDINALS)
                .isPresent()) {
            return ordinals(view.name(), known, directive.get());
        }
        Map<String, Integer> placed = directive
                // A VM's standby has neither log nor console.
                .filter(one -> known.isEmpty() || !isMachine(one))
                .map(director::replicas)
                .orElse(Map.of());
        List<Place> all = new ArrayList<>();
        for (Replica replica : known) {
            // Older versions have one replica, and know it by its deployment alone.
            boolean isAlone = placed.getOrDefault(replica.node(), 0) <= 1
                    && known.stream()
                            .filter(other -> other.node().equals(replica.node()))
                            .allMatch(other -> number(other.name()).equals(number(replica.name())));
            all.add(new Place(
                    replica.name(), replica.node(), isAlone ? instance : instance + "/" + number(replica.name())));
        }
        placed.keySet().stream()
                .filter(node ->
                        known.stream().noneMatch(replica -> replica.node().equals(node)))
                .forEach(node -> all.add(new Place(instance + "@" + nodes.getOrDefault(node, node), node, instance)));
        return all;
    }

    private List<Place> ordinals(String name, List<Replica> known, Directive directive) {
        List<Place> all = new ArrayList<>();
        known.forEach(replica -> all.add(
                new Place(replica.name(), replica.node(), directive.instance() + "." + number(replica.name()))));
        for (int ordinal = 0; ordinal < directive.count(); ordinal++) {
            Directive one = Ordinals.of(directive, ordinal);
            String replica = name + "-" + ordinal;
            if (all.stream().noneMatch(place -> place.container().equals(one.instance()))) {
                director.placement(one).forEach(node -> all.add(new Place(replica, node, one.instance())));
            }
        }
        return all;
    }

    private static boolean isMachine(Directive directive) {
        return Directed.document(directive).isPresent()
                && DeploymentDirectives.document(directive)
                        .deployment()
                        .machine()
                        .isPresent();
    }
}
