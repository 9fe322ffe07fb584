package network.mycelium.component.provider.plan;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.provider.framework.Wires;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.Filter;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.Version;
import org.osgi.framework.namespace.HostNamespace;
import org.osgi.framework.namespace.IdentityNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Capability;
import org.osgi.resource.Namespace;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;

/// Facts about bundles, whether they are installed or in an index.
final class Resources {
    static final String COMPONENT = "mycelium.component";
    static final String IDENTITY = IdentityNamespace.IDENTITY_NAMESPACE;
    static final String SERVICE = "osgi.service";
    private static final String SERVICE_LOADER = "osgi.serviceloader";

    private Resources() {}

    /// The symbolic name; empty for the resolver's request.
    static String name(Resource resource) {
        return String.valueOf(identity(resource).getOrDefault(IDENTITY, ""));
    }

    static Version version(Resource resource) {
        return identity(resource).get("version") instanceof Version version ? version : Version.emptyVersion;
    }

    static String id(Resource resource) {
        return name(resource) + " " + version(resource);
    }

    private static Map<String, Object> identity(Resource resource) {
        List<Capability> all = resource.getCapabilities(IDENTITY);
        return all.isEmpty() ? Map.of() : all.getFirst().getAttributes();
    }

    static boolean haveOneName(Resource one, Resource other) {
        return name(one).equals(name(other));
    }

    static boolean isNewer(Resource one, Resource other) {
        return haveOneName(one, other) && version(one).compareTo(version(other)) > 0;
    }

    /// Installed, but not by the component manager.
    static boolean isCore(Resource resource) {
        return resource instanceof BundleRevision && Wires.digest(resource).isEmpty();
    }

    static boolean isResolved(Resource resource) {
        return resource instanceof BundleRevision revision && revision.getWiring() != null;
    }

    static boolean isFragment(Resource resource) {
        return !resource.getRequirements(HostNamespace.HOST_NAMESPACE).isEmpty();
    }

    static boolean isSingleton(Resource resource) {
        return resource.getCapabilities(IDENTITY).stream()
                .anyMatch(c -> "true".equals(c.getDirectives().get(IdentityNamespace.CAPABILITY_SINGLETON_DIRECTIVE)));
    }

    /// Whether a second version can run beside this one without any effect: it is only classes.
    static boolean isPassive(BundleRevision revision) {
        Bundle bundle = revision.getBundle();
        var headers = bundle.getHeaders("");
        boolean hasFragments = revision.getWiring() != null
                && !revision.getWiring()
                        .getProvidedWires(HostNamespace.HOST_NAMESPACE)
                        .isEmpty();
        return headers.get(Constants.BUNDLE_ACTIVATOR) == null
                && headers.get("Service-Component") == null
                && bundle.getRegisteredServices() == null
                && !isSingleton(revision)
                && !isFragment(revision)
                && !hasFragments;
    }

    static Set<String> exports(Resource resource) {
        return resource.getCapabilities(PackageNamespace.PACKAGE_NAMESPACE).stream()
                .map(c -> String.valueOf(c.getAttributes().get(PackageNamespace.PACKAGE_NAMESPACE)))
                .collect(Collectors.toSet());
    }

    static List<ServiceReference<?>> registered(Resource resource) {
        ServiceReference<?>[] all = resource instanceof BundleRevision revision
                ? revision.getBundle().getRegisteredServices()
                : null;
        return all == null ? List.of() : List.of(all);
    }

    /// The packages of the interfaces of the services that a bundle declares or has registered.
    static Set<String> servicePackages(Resource resource) {
        return Stream.of(
                        resource.getCapabilities(SERVICE).stream()
                                .map(c -> c.getAttributes().get(Constants.OBJECTCLASS)),
                        resource.getCapabilities(SERVICE_LOADER).stream()
                                .map(c -> c.getAttributes().get(SERVICE_LOADER)),
                        registered(resource).stream().map(service -> service.getProperty(Constants.OBJECTCLASS)))
                .flatMap(types -> types)
                .flatMap(Resources::packages)
                .collect(Collectors.toSet());
    }

    /// @param types the value of an attribute that names classes
    static Stream<String> packages(Object types) {
        Stream<?> names = switch (types) {
            case String one -> Stream.of(one);
            case String[] several -> Stream.of(several);
            case Collection<?> several -> several.stream();
            case null, default -> Stream.empty();
        };
        return names.map(String::valueOf).map(type -> type.substring(0, Math.max(0, type.lastIndexOf('.'))));
    }

    /// The capabilities of a bundle that meet a requirement.
    static List<Capability> matching(Requirement requirement, Resource provider) {
        List<Capability> capabilities = provider.getCapabilities(requirement.getNamespace());
        if (capabilities.isEmpty()) {
            return capabilities;
        }
        Filter filter = filter(requirement);
        return capabilities.stream()
                .filter(c -> filter.matches(c.getAttributes()))
                .toList();
    }

    static Filter filter(Requirement requirement) {
        String filter =
                requirement.getDirectives().getOrDefault(Namespace.REQUIREMENT_FILTER_DIRECTIVE, "(|(a=*)(!(a=*)))");
        try {
            return FrameworkUtil.createFilter(filter);
        } catch (InvalidSyntaxException e) {
            // The framework would not have installed such a bundle, nor an index listed it.
            throw new IllegalStateException("invalid filter " + filter, e);
        }
    }
}
