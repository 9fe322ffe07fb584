package network.mycelium.repository.provider.resolve;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.RepositoryIndex.Ranking;
import network.mycelium.repository.RepositoryIndex.Request;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import network.mycelium.repository.provider.index.IndexedResource;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wiring;

/// Resolves bundles before they are published, as a node would that runs nothing but its core.
public final class PublicationCheck {
    private static final int MAX_NAMED = 5;

    private final Map<Resource, Wiring> core;
    private final CapabilityLookup offered;
    private final Consumer<String> progress;

    /// @param core the bundles of the core
    /// @param publication all bundles that the repository will have
    public PublicationCheck(
            Map<Resource, Wiring> core,
            IndexCatalog catalog,
            Collection<IndexedResource> publication,
            Consumer<String> progress) {
        this.core = core;
        this.offered = new WithPublication(catalog, publication);
        this.progress = progress;
    }

    /// A feature is whole or refused. A single bundle only gets a warning, because what it lacks may be published
    /// later.
    ///
    /// @param sources the bundles to resolve, each with its source in words
    /// @return warnings
    /// @throws RepositoryException INVALID if a feature does not resolve
    public List<String> check(Map<IndexedResource, String> sources) throws RepositoryException {
        List<String> warnings = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        for (var source : sources.entrySet()) {
            boolean isFeature = FeatureManifest.isFeature(source.getKey());
            try {
                List<String> remarks = resolve(source.getKey(), isFeature);
                if (isFeature) {
                    remarks.forEach(remark -> warnings.add("%s: %s.".formatted(source.getValue(), remark)));
                }
            } catch (Unresolvable e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new RepositoryException(Kind.UNAVAILABLE, "Cancelled. Nothing was published.", e);
                }
                (isFeature ? refusals : warnings)
                        .add("%s does not resolve: %s.".formatted(source.getValue(), e.getMessage()));
            }
        }
        if (refusals.isEmpty()) {
            return warnings;
        }
        List<String> lines = new ArrayList<>(refusals.subList(0, Math.min(MAX_NAMED, refusals.size())));
        if (refusals.size() > MAX_NAMED) {
            lines.add("%d more features do not resolve.".formatted(refusals.size() - MAX_NAMED));
        }
        lines.add("Nothing was published. Add what is missing as a SOURCE, or choose features with --feature NAME.");
        throw new RepositoryException(Kind.INVALID, String.join("\n", lines));
    }

    private List<String> resolve(IndexedResource bundle, boolean isFeature) throws Unresolvable {
        var ranking = new Ranking() {
            @Override
            public List<Capability> rank(Requirement requirement, List<Capability> candidates) {
                return candidates;
            }

            @Override
            public boolean isCore(Resource present) {
                return core.containsKey(present);
            }
        };
        var request = new Request(List.of(Requirements.exactly(bundle)), core.keySet(), core, Set.of(), ranking);
        if (isFeature) {
            progress.accept("resolving " + bundle.component().orElseThrow());
        }
        try {
            return new IndexResolver(offered, SearchBudget.STEPS, false)
                    .resolve(request, progress)
                    .warnings();
        } catch (Unresolvable e) {
            if (!isFeature || e.isAbandoned()) {
                throw e;
            }
            // On Karaf too, many features rely on others that the operator installs first.
            return new IndexResolver(offered, SearchBudget.STEPS, true)
                    .resolve(request, progress)
                    .warnings();
        }
    }

    /// The indexes, with the bundles of the publication in place of those with the same name and version.
    private static final class WithPublication extends CapabilityLookup {
        private final IndexCatalog catalog;
        private final Set<String> ids = new HashSet<>();
        private final CapabilityLookup publication;

        WithPublication(IndexCatalog catalog, Collection<IndexedResource> bundles) {
            this.catalog = catalog;
            this.publication = new PresentCapabilities(
                    bundles.stream()
                            .filter(bundle -> ids.add(bundle.ref().id()))
                            .sorted(IndexedResource.ORDER)
                            .toList(),
                    Map.of());
        }

        @Override
        List<Capability> all(String namespace) {
            return merge(publication.all(namespace), catalog.all(namespace));
        }

        @Override
        List<Capability> named(String namespace, String value) {
            return merge(publication.named(namespace, value), catalog.named(namespace, value));
        }

        private List<Capability> merge(List<Capability> own, List<Capability> others) {
            List<Capability> all = new ArrayList<>(own);
            others.stream()
                    .filter(c -> !ids.contains(Requirements.name(c.getResource())))
                    .forEach(all::add);
            return all;
        }
    }
}
