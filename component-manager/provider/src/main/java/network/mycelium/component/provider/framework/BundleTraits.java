package network.mycelium.component.provider.framework;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.repository.FeatureManifest;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.resource.Namespace;

/// What the manifest and the wiring of a bundle say about the parts that it needs in order to work.
public record BundleTraits(Bundle bundle) {
    private static final String SERVICE = "osgi.service";
    private static final String PACKAGE = PackageNamespace.PACKAGE_NAMESPACE;

    /// Whether it was not written for Mycelium. Only a bundle that declares `mycelium.component` is bound by our
    /// conventions.
    public boolean isForeign() {
        return capabilities("mycelium.component").isEmpty();
    }

    /// Whether some Karaf features list it, and all with `start="false"`.
    boolean isListedAsStopped(List<BundleRevision> installed) {
        String id = id(bundle);
        List<FeatureManifest.Member> listings = installed.stream()
                .flatMap(feature -> FeatureManifest.members(feature).stream())
                .filter(member -> member.id().equals(id))
                .toList();
        return !listings.isEmpty() && listings.stream().noneMatch(FeatureManifest.Member::start);
    }

    /// Whether it is of use without any DS component.
    public boolean hasActivatorOrExports() {
        return header(Constants.BUNDLE_ACTIVATOR) != null
                || !capabilities(PACKAGE).isEmpty();
    }

    /// Whether another bundle imports a package from it.
    public boolean isUsedAsLibrary() {
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        List<BundleWire> wires = wiring == null ? null : wiring.getProvidedWires(PACKAGE);
        return wires != null && !wires.isEmpty();
    }

    public String header(String name) {
        return bundle.getHeaders("").get(name);
    }

    /// Whether it has code that starts without another extender than that of DS.
    public boolean startsItself() {
        return header(Constants.BUNDLE_ACTIVATOR) != null || header("Service-Component") != null;
    }

    /// Whether it imports packages of an API, and none of them is mandatory.
    public boolean importsOnlyOptionally(String api) {
        List<BundleRequirement> imports = requirements(PACKAGE).stream()
                .filter(one -> filter(one).contains("(" + PACKAGE + "=" + api))
                .toList();
        return !imports.isEmpty() && imports.stream().allMatch(BundleTraits::isOptional);
    }

    public List<ServiceReference<?>> registered() {
        ServiceReference<?>[] all = bundle.getState() == Bundle.UNINSTALLED ? null : bundle.getRegisteredServices();
        return all == null ? List.of() : List.of(all);
    }

    /// The services that it has registered under an interface.
    public List<ServiceReference<?>> registered(String service) {
        return registered().stream()
                .filter(one -> List.of((String[]) one.getProperty(Constants.OBJECTCLASS))
                        .contains(service))
                .toList();
    }

    /// The interfaces of its `osgi.service` capabilities that are not registered, except those of its DS components.
    public Set<String> unregisteredServices(List<DsComponent> components) {
        Set<String> promised = new TreeSet<>();
        // A feature declares services on behalf of its bundles.
        for (BundleCapability capability :
                capabilities(FeatureManifest.FEATURE).isEmpty() ? capabilities(SERVICE) : List.<BundleCapability>of()) {
            switch (capability.getAttributes().get(Constants.OBJECTCLASS)) {
                case Collection<?> names -> names.forEach(name -> promised.add(String.valueOf(name)));
                case String name -> promised.add(name);
                case null, default -> {}
            }
        }
        for (DsComponent component : components) {
            if (component.bundle().equals(bundle)) {
                promised.removeAll(List.of(component.description().serviceInterfaces));
            }
        }
        promised.removeIf(service -> !registered(service).isEmpty());
        return promised;
    }

    /// Whether it has a mandatory `osgi.service` requirement for an interface, as bnd writes for a mandatory reference.
    public boolean requiresService(String name) {
        return requirements(SERVICE).stream()
                .anyMatch(one -> !isOptional(one) && filter(one).contains("=" + name + ")"));
    }

    /// Whether a class is in a package that it imports optionally or dynamically, and that no bundle provides to it.
    public boolean lacksOptionalPackageOf(String className) {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        List<BundleWire> wires = wiring == null ? null : wiring.getRequiredWires(PACKAGE);
        if (wires == null
                || wires.stream()
                        .anyMatch(wire ->
                                name.equals(wire.getCapability().getAttributes().get(PACKAGE)))) {
            return false;
        }
        return requirements(PACKAGE).stream().anyMatch(one -> isOptional(one) && imports(one, name));
    }

    private static boolean imports(BundleRequirement requirement, String name) {
        String filter = filter(requirement);
        int start = filter.indexOf("(" + PACKAGE + "=");
        try {
            // Only the name counts, whatever version is asked for.
            return start >= 0
                    && FrameworkUtil.createFilter(filter.substring(start, filter.indexOf(')', start) + 1))
                            .matches(Map.of(PACKAGE, name));
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("The framework accepted the invalid filter " + filter, e);
        }
    }

    public static boolean isOptional(BundleRequirement requirement) {
        return !requirement
                .getDirectives()
                .getOrDefault(Namespace.REQUIREMENT_RESOLUTION_DIRECTIVE, Namespace.RESOLUTION_MANDATORY)
                .equals(Namespace.RESOLUTION_MANDATORY);
    }

    public static String filter(BundleRequirement requirement) {
        return requirement.getDirectives().getOrDefault(Namespace.REQUIREMENT_FILTER_DIRECTIVE, "");
    }

    private List<BundleCapability> capabilities(String namespace) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        return revision == null ? List.of() : revision.getDeclaredCapabilities(namespace);
    }

    /// @param namespace null for all
    public List<BundleRequirement> requirements(String namespace) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        return revision == null ? List.of() : revision.getDeclaredRequirements(namespace);
    }

    /// See OSGi Compendium 121.3.4.
    public boolean hasBlueprint() {
        String header = header("Bundle-Blueprint");
        for (String clause : (header == null ? "OSGI-INF/blueprint/" : header).split(",", -1)) {
            String path = clause.split(";", 2)[0].strip();
            int name = path.lastIndexOf('/') + 1;
            if (!path.isEmpty()
                    && bundle.findEntries(
                                    "/" + path.substring(path.startsWith("/") ? 1 : 0, name),
                                    name == path.length() ? "*.xml" : path.substring(name),
                                    false)
                            != null) {
                return true;
            }
        }
        return false;
    }

    /// How many services the bundles have registered.
    public static long serviceCount(Collection<Bundle> bundles) {
        long count = 0;
        for (Bundle bundle : bundles) {
            try {
                ServiceReference<?>[] services = bundle.getRegisteredServices();
                count += services == null ? 0 : services.length;
            } catch (IllegalStateException e) {
                // It was uninstalled meanwhile, and has none.
            }
        }
        return count;
    }

    public static String id(Bundle bundle) {
        return bundle.getSymbolicName() + " " + bundle.getVersion();
    }
}
