package network.mycelium.repository.provider.resolve;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryIndex.Request;
import network.mycelium.repository.RepositoryIndex.Resolution;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import network.mycelium.repository.provider.index.IndexedResource;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;

/// Resolves over a fixed set of indexed bundles, with Felix's resolver (OSGi Core 3, Compendium 136).
///
/// The framework ignores requirements on services. Here they count if some bundle declares the service, so that the
/// resolver's `uses` constraints put provider and consumer into one class space. Features are resolved within their
/// [FeatureScope].
///
/// Immutable; thread-safe.
public final class IndexResolver {
    private final CapabilityLookup indexed;
    private final long steps;
    private final boolean borrowing;

    public IndexResolver(IndexCatalog indexed) {
        this(indexed, SearchBudget.STEPS, false);
    }

    /// @param borrowing whether a feature may use the bundles of features that it does not name. A warning names them.
    IndexResolver(CapabilityLookup indexed, long steps, boolean borrowing) {
        this.indexed = indexed;
        this.steps = steps;
        this.borrowing = borrowing;
    }

    public Resolution resolve(Request request) throws Unresolvable {
        return resolve(request, _ -> {});
    }

    public Resolution resolve(Request request, Consumer<String> progress) throws Unresolvable {
        return new Search(request, new SearchBudget(steps, progress)).run();
    }

    /// Resolves until the result has just the features that it was resolved for. Each round adds a feature or excludes
    /// one for good, so it ends.
    private final class Search {
        private final Request request;
        private final SearchBudget budget;
        private final Offers offers;
        private final List<Resource> asked = new ArrayList<>();
        private final Set<Resource> pulledIn = new LinkedHashSet<>();
        private final Set<String> used = new HashSet<>();
        private final Set<String> excluded = new HashSet<>();
        private final List<String> warnings = new ArrayList<>();

        Search(Request request, SearchBudget budget) throws Unresolvable {
            this.request = request;
            this.budget = budget;
            this.offers = new Offers(request, indexed);
            for (Requirement requirement :
                    RequestResource.of(request.requirements()).getRequirements(null)) {
                offers.ranked(requirement).stream()
                        .limit(1)
                        .map(Capability::getResource)
                        .forEach(asked::add);
            }
        }

        Resolution run() throws Unresolvable {
            FeatureScope scope = scope();
            while (true) {
                RequestResource root = root(scope);
                var context = new IndexContext(offers, scope, root, Set.of(), budget, borrowing);
                Map<Resource, List<Wire>> wires = context.solve();
                if (context.passedOver().stream().anyMatch(wires::containsKey)) {
                    // An optional requirement installs nothing, but may use what is installed anyway.
                    context = new IndexContext(offers, scope, root, wires.keySet(), budget, borrowing);
                    wires = context.solve();
                }
                Set<String> resolved =
                        wires.keySet().stream().map(Requirements::name).collect(Collectors.toSet());
                boolean isWhole = !exclude(scope, resolved, context) && !pullIn(scope, wires.keySet());
                used.addAll(resolved);
                FeatureScope next = scope.features().isEmpty() && isWhole ? scope : scope();
                if (isWhole && next.features().size() == scope.features().size()) {
                    return resolution(root, wires, context, scope);
                }
                scope = next;
            }
        }

        private FeatureScope scope() {
            List<Resource> roots = new ArrayList<>(asked);
            roots.addAll(pulledIn);
            var scope = new FeatureScope(offers, roots, used, excluded);
            return excluded.addAll(scope.redundant(roots)) ? scope() : scope;
        }

        /// As on Karaf, a conditional that does not resolve is left out.
        private RequestResource root(FeatureScope scope) throws Unresolvable {
            List<String> requirements = new ArrayList<>(request.requirements());
            pulledIn.forEach(feature -> requirements.add(Requirements.exactly(feature)));
            scope.features().stream()
                    .filter(FeatureManifest::isConditional)
                    .forEach(one -> requirements.add(Requirements.exactly(one) + ";resolution:=optional"));
            return RequestResource.of(requirements);
        }

        /// Excludes the features that the resolver has left out.
        ///
        /// @return whether there are any
        private boolean exclude(FeatureScope scope, Set<String> resolved, IndexContext context) {
            List<Resource> left = scope.features().stream()
                    .filter(feature -> !offers.isPresent(feature) && !resolved.contains(Requirements.name(feature)))
                    .toList();
            List<Resource> conditionals =
                    left.stream().filter(FeatureManifest::isConditional).toList();
            for (Resource conditional : conditionals) {
                warnings.add("%s is left out, as on Karaf, because it does not resolve: %s"
                        .formatted(Requirements.name(conditional), context.missing(conditional)));
            }
            // The features that are nested in a conditional may be fine.
            (conditionals.isEmpty() ? left : conditionals).forEach(one -> excluded.add(Requirements.name(one)));
            return !left.isEmpty();
        }

        private boolean pullIn(FeatureScope scope, Set<Resource> resolved) {
            Set<Resource> more = scope.pulledIn(resolved);
            more.removeIf(feature -> excluded.contains(Requirements.name(feature)));
            return pulledIn.addAll(more);
        }

        private Resolution resolution(
                RequestResource root, Map<Resource, List<Wire>> wires, IndexContext context, FeatureScope scope) {
            List<Resource> roots = new ArrayList<>();
            List<Wire> rootWires = wires.getOrDefault(root, List.of());
            for (Requirement requirement : root.getRequirements(null)) {
                rootWires.stream()
                        .filter(w -> w.getRequirement() == requirement)
                        .findFirst()
                        .filter(_ -> roots.size() < request.requirements().size())
                        .ifPresent(w -> roots.add(w.getProvider()));
            }
            Map<Resource, BundleRef> install = new LinkedHashMap<>();
            wires.keySet().stream()
                    .filter(IndexedResource.class::isInstance)
                    .map(IndexedResource.class::cast)
                    .sorted(Comparator.comparing((IndexedResource r) -> r.ref().symbolicName())
                            .thenComparing(r -> r.ref().version()))
                    .forEach(r -> install.put(r, r.ref()));
            warnings.addAll(context.undeclaredServices(install.keySet()));
            if (borrowing) {
                warnings.addAll(borrowed(scope, install.keySet()));
            }
            return new Resolution(List.copyOf(roots), install, wires, List.copyOf(warnings));
        }

        private List<String> borrowed(FeatureScope scope, Set<Resource> install) {
            String features = install.stream()
                    .filter(bundle -> !scope.contains(bundle) || pulledIn.contains(bundle))
                    .flatMap(bundle -> scope.featureOf(bundle).stream())
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(", "));
            return features.isEmpty()
                    ? List.of()
                    : List.of("it needs bundles of features that it does not name; load these first: " + features);
        }
    }
}
