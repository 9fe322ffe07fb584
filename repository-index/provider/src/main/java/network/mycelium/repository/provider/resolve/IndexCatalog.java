package network.mycelium.repository.provider.resolve;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryIndex.Provided;
import network.mycelium.repository.provider.index.CompactIndex;
import network.mycelium.repository.provider.index.IndexedResource;
import org.osgi.framework.Version;
import org.osgi.framework.namespace.IdentityNamespace;
import org.osgi.resource.Capability;

/// All bundles of the trusted indexes at one moment, for lookup and resolution. Immutable; thread-safe.
public final class IndexCatalog extends CapabilityLookup {
    private final List<CompactIndex> indexes;

    public IndexCatalog(List<CompactIndex> indexes) {
        this.indexes = indexes;
    }

    /// Whether it is made of these very indexes.
    public boolean isOf(List<CompactIndex> others) {
        return indexes.equals(others);
    }

    public List<BundleRef> search(String text) {
        return indexes.stream()
                .flatMap(index -> index.search(text).stream())
                .sorted(IndexedResource.ORDER)
                .map(IndexedResource::ref)
                .toList();
    }

    public Optional<String> componentOf(BundleRef bundle) {
        return offering(IdentityNamespace.IDENTITY_NAMESPACE, bundle.symbolicName())
                .filter(r -> r.ref().sha256().equals(bundle.sha256()))
                .findFirst()
                .flatMap(IndexedResource::component);
    }

    public List<BundleDelta> deltas(BundleRef bundle) {
        return offering(IdentityNamespace.IDENTITY_NAMESPACE, bundle.symbolicName())
                .filter(r -> r.ref().sha256().equals(bundle.sha256()))
                .flatMap(r -> r.deltas().stream())
                .toList();
    }

    /// What the newest versions of components provide, by component; see [CompactIndex#provided].
    public List<Provided> provided(String namespace, String value) {
        List<Provided> found = indexes.stream()
                .flatMap(index -> index.provided(namespace, value).stream())
                .toList();
        if (found.isEmpty()) {
            return found;
        }
        Map<String, Version> newest = new HashMap<>();
        indexes.forEach(index -> index.eachComponent((name, version) ->
                newest.merge(name, Version.parseVersion(version), (a, b) -> a.compareTo(b) < 0 ? b : a)));
        return found.stream()
                .filter(one -> newest.get(one.component()).equals(Version.parseVersion(one.version())))
                .distinct()
                .sorted(Comparator.comparing(Provided::component))
                .toList();
    }

    @Override
    public List<Capability> all(String namespace) {
        return offering(namespace, "")
                .flatMap(r -> r.getCapabilities(namespace).stream())
                .toList();
    }

    @Override
    public List<Capability> named(String namespace, String value) {
        return offering(namespace, value)
                .flatMap(r -> r.getCapabilities(namespace).stream())
                .filter(c -> IndexedResource.names(c).contains(value))
                .toList();
    }

    private Stream<IndexedResource> offering(String namespace, String value) {
        List<IndexedResource> found = new ArrayList<>();
        indexes.forEach(index -> found.addAll(index.offering(namespace, value)));
        // Each index has its own in order.
        if (indexes.size() > 1) {
            found.sort(IndexedResource.ORDER);
        }
        return found.stream();
    }
}
