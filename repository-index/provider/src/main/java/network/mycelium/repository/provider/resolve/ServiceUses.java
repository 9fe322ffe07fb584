package network.mycelium.repository.provider.resolve;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mycelium.repository.provider.index.IndexedResource;
import org.osgi.framework.Constants;
import org.osgi.resource.Capability;
import org.osgi.resource.Namespace;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;
import org.osgi.resource.Wiring;

/// Shows the resolver each declared service with a `uses` constraint on the packages of its interfaces, whether or not
/// the manifest has one. The framework hides a service from a consumer with another class of that name (OSGi Core
/// 5.12.1). The resolver reads `uses` from a provider's own capabilities, so providers get a stand-in.
///
/// For one resolution, on one thread.
final class ServiceUses {
    private static final String SERVICE = "osgi.service";

    private final Map<Resource, Wiring> wirings = new HashMap<>();
    private final Map<Resource, Resource> standIns = new HashMap<>();
    private final IdentityHashMap<Capability, Capability> shown = new IdentityHashMap<>();

    ServiceUses(Map<Resource, Wiring> resolved) {
        resolved.forEach((resource, wiring) -> {
            List<Capability> services = resource.getCapabilities(SERVICE).stream()
                    .map(service -> show(resource, service))
                    .toList();
            wirings.put(resource, services.isEmpty() ? wiring : new ShownWiring(wiring, services));
        });
    }

    Map<Resource, Wiring> wirings() {
        return wirings;
    }

    /// The capability as the resolver is to see it.
    Capability shown(Capability capability) {
        Resource resource = capability.getResource();
        if (!wirings.containsKey(resource) && !resource.getCapabilities(SERVICE).isEmpty()) {
            standIns.computeIfAbsent(resource, StandIn::new);
        }
        return shown.getOrDefault(capability, capability);
    }

    private Capability show(Resource owner, Capability declared) {
        return shown.computeIfAbsent(declared, c -> new ShownCapability(owner, c));
    }

    static Requirement declared(Requirement requirement) {
        return requirement instanceof ShownRequirement one ? one.declared : requirement;
    }

    static Capability declared(Capability capability) {
        return capability instanceof ShownCapability one ? one.declared : capability;
    }

    private static Resource declared(Resource resource) {
        return resource instanceof StandIn one ? one.declared : resource;
    }

    /// The resolver's result without stand-ins.
    static Map<Resource, List<Wire>> declared(Map<Resource, List<Wire>> wires) {
        Map<Resource, List<Wire>> all = new LinkedHashMap<>();
        wires.forEach((resource, own) -> all.put(
                declared(resource),
                own.stream()
                        .<Wire>map(wire -> new DeclaredWire(
                                declared(wire.getRequirer()),
                                declared(wire.getRequirement()),
                                declared(wire.getProvider()),
                                declared(wire.getCapability())))
                        .toList()));
        return all;
    }

    private record DeclaredWire(
            Resource getRequirer, Requirement getRequirement, Resource getProvider, Capability getCapability)
            implements Wire {}

    private final class StandIn implements Resource {
        private final Resource declared;
        private final List<Capability> capabilities = new ArrayList<>();
        private final List<Requirement> requirements = new ArrayList<>();

        StandIn(Resource declared) {
            this.declared = declared;
            declared.getCapabilities(null).forEach(c -> capabilities.add(show(this, c)));
            declared.getRequirements(null).forEach(r -> requirements.add(new ShownRequirement(this, r)));
        }

        @Override
        public List<Capability> getCapabilities(String namespace) {
            return capabilities.stream()
                    .filter(c -> namespace == null || namespace.equals(c.getNamespace()))
                    .toList();
        }

        @Override
        public List<Requirement> getRequirements(String namespace) {
            return requirements.stream()
                    .filter(r -> namespace == null || namespace.equals(r.getNamespace()))
                    .toList();
        }

        @Override
        public String toString() {
            return Requirements.name(declared);
        }
    }

    private static final class ShownCapability implements Capability {
        private final Resource owner;
        private final Capability declared;
        private final Map<String, String> directives;

        ShownCapability(Resource owner, Capability declared) {
            this.owner = owner;
            this.declared = declared;
            this.directives = new HashMap<>(declared.getDirectives());
            if (declared.getNamespace().equals(SERVICE)) {
                directives.put(
                        Namespace.CAPABILITY_USES_DIRECTIVE,
                        IndexedResource.strings(declared.getAttributes().get(Constants.OBJECTCLASS)).stream()
                                .map(type -> type.substring(0, Math.max(0, type.lastIndexOf('.'))))
                                .collect(Collectors.joining(",")));
            }
        }

        @Override
        public String getNamespace() {
            return declared.getNamespace();
        }

        @Override
        public Map<String, String> getDirectives() {
            return directives;
        }

        @Override
        public Map<String, Object> getAttributes() {
            return declared.getAttributes();
        }

        @Override
        public Resource getResource() {
            return owner;
        }

        @Override
        public String toString() {
            return declared.toString();
        }
    }

    private static final class ShownRequirement implements Requirement {
        private final Resource owner;
        private final Requirement declared;

        ShownRequirement(Resource owner, Requirement declared) {
            this.owner = owner;
            this.declared = declared;
        }

        @Override
        public String getNamespace() {
            return declared.getNamespace();
        }

        @Override
        public Map<String, String> getDirectives() {
            return declared.getDirectives();
        }

        @Override
        public Map<String, Object> getAttributes() {
            return declared.getAttributes();
        }

        @Override
        public Resource getResource() {
            return owner;
        }

        @Override
        public String toString() {
            return declared.toString();
        }
    }

    private record ShownWiring(Wiring declared, List<Capability> services) implements Wiring {
        @Override
        public List<Capability> getResourceCapabilities(String namespace) {
            List<Capability> all = new ArrayList<>(declared.getResourceCapabilities(namespace));
            if (namespace == null || namespace.equals(SERVICE)) {
                all.addAll(services);
            }
            return all;
        }

        @Override
        public List<Requirement> getResourceRequirements(String namespace) {
            return declared.getResourceRequirements(namespace);
        }

        @Override
        public List<Wire> getProvidedResourceWires(String namespace) {
            return declared.getProvidedResourceWires(namespace);
        }

        @Override
        public List<Wire> getRequiredResourceWires(String namespace) {
            return declared.getRequiredResourceWires(namespace);
        }

        @Override
        public Resource getResource() {
            return declared.getResource();
        }
    }
}
