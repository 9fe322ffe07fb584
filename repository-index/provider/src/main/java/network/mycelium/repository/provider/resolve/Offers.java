package network.mycelium.repository.provider.resolve;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.repository.RepositoryIndex.Request;
import network.mycelium.repository.provider.index.IndexedResource;
import org.osgi.framework.Version;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;

/// What the node and the indexes offer to one request. For one thread.
final class Offers {
    private final Request request;
    private final CapabilityLookup present;
    private final CapabilityLookup indexed;
    private final Set<Resource> resources;
    private final IdentityHashMap<Requirement, List<Capability>> found = new IdentityHashMap<>();

    Offers(Request request, CapabilityLookup indexed) {
        this.request = request;
        this.present = new PresentCapabilities(request.present(), request.wirings());
        this.indexed = indexed;
        this.resources = Set.copyOf(request.present());
    }

    Request request() {
        return request;
    }

    /// The present capabilities first, then those of the indexes by descending version.
    List<Capability> matching(Requirement requirement) {
        return new ArrayList<>(found.computeIfAbsent(requirement, this::find));
    }

    private List<Capability> find(Requirement requirement) {
        List<Capability> offered = indexed.matching(requirement);
        offered.removeIf(c -> !isAllowed(c));
        // Several indexes may offer one bundle, which must not be installed twice.
        Map<String, Resource> first = new HashMap<>();
        offered.forEach(c -> first.putIfAbsent(Requirements.name(c.getResource()), c.getResource()));
        offered.removeIf(c -> !first.get(Requirements.name(c.getResource())).equals(c.getResource()));
        // The table's order breaks ties, the same way each time.
        offered.sort(Comparator.comparing(Offers::version).reversed());
        List<Capability> all = present.matching(requirement);
        all.addAll(offered);
        if (Requirements.isForResolve(requirement.getDirectives())) {
            all.removeIf(c -> Requirements.isOfFeature(c.getDirectives()));
        }
        return all;
    }

    /// As [#matching], in the order of the request.
    List<Capability> ranked(Requirement requirement) {
        return request.ranking().rank(requirement, matching(requirement));
    }

    /// The capabilities of a name in any version, the present ones first.
    List<Capability> named(String namespace, String value) {
        List<Capability> all = new ArrayList<>(present.named(namespace, value));
        indexed.named(namespace, value).stream().filter(this::isAllowed).forEach(all::add);
        return all;
    }

    boolean isPresent(Resource resource) {
        return resources.contains(resource);
    }

    private boolean isAllowed(Capability capability) {
        return !(capability.getResource() instanceof IndexedResource r)
                || !request.avoid().contains(r.ref().sha256());
    }

    static Version version(Capability capability) {
        return capability.getAttributes().get("version") instanceof Version version ? version : Version.emptyVersion;
    }
}
