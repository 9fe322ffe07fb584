package network.mycelium.component.provider;

import java.io.InputStream;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.resource.Resource;

/// The index that plans use. Under an owner's policy it has only the distribution's bundles, so that a newer version in
/// the network does not displace the permitted one.
record PermittedIndex(RepositoryIndex all, OwnerVeto veto) implements RepositoryIndex {
    @Override
    public List<BundleRef> search(String text) {
        if (!veto.applies()) {
            return all.search(text);
        }
        Set<String> bundled = veto.bundled();
        return all.search(text).stream()
                .filter(ref -> bundled.contains(ref.sha256()))
                .toList();
    }

    private Request permitted(Request request) {
        if (!veto.applies()) {
            return request;
        }
        Set<String> avoid = new HashSet<>();
        all.search("").forEach(ref -> avoid.add(ref.sha256()));
        avoid.removeAll(veto.bundled());
        avoid.addAll(request.avoid());
        return new Request(request.requirements(), request.present(), request.wirings(), avoid, request.ranking());
    }

    @Override
    public Resolution resolve(Request request) throws Unresolvable {
        return all.resolve(permitted(request));
    }

    @Override
    public Resolution resolve(Request request, Consumer<String> progress) throws Unresolvable {
        return all.resolve(permitted(request), progress);
    }

    @Override
    public List<Source> sources() {
        return all.sources();
    }

    @Override
    public Source add(URI location, Optional<String> publisher) throws RepositoryException {
        return all.add(location, publisher);
    }

    @Override
    public void remove(URI location) throws RepositoryException {
        all.remove(location);
    }

    @Override
    public List<Source> refresh() {
        return all.refresh();
    }

    @Override
    public List<BundleRef> bundled() {
        return all.bundled();
    }

    @Override
    public Optional<String> componentOf(BundleRef bundle) {
        return all.componentOf(bundle);
    }

    @Override
    public List<Provided> provided(String namespace, String value) {
        return all.provided(namespace, value);
    }

    @Override
    public Resource describe(BundleRef bundle, InputStream jar) throws RepositoryException {
        return all.describe(bundle, jar);
    }
}
