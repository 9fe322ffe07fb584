package network.mycelium.repository.provider.resolve;

import java.util.List;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import org.apache.felix.utils.resource.ResourceBuilder;
import org.apache.felix.utils.resource.ResourceImpl;
import org.osgi.framework.BundleException;

/// The resource that has the requirements of a request.
final class RequestResource extends ResourceImpl {
    private RequestResource() {}

    /// @param requirements in the syntax of `Require-Capability`
    static RequestResource of(List<String> requirements) throws Unresolvable {
        var root = new RequestResource();
        try {
            for (String requirement : requirements) {
                root.addRequirements(ResourceBuilder.parseRequirement(root, requirement));
            }
        } catch (BundleException | RuntimeException e) {
            throw new Unresolvable("The requirement %s cannot be read: %s.".formatted(requirements, e.getMessage()));
        }
        return root;
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    @Override
    public String toString() {
        return "what was asked for";
    }
}
