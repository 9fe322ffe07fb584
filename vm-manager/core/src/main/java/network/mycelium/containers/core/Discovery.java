package network.mycelium.containers.core;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// How clients find a service and its replicas.
///
/// @param aliases further DNS names in its namespace, in lower case
/// @param headless whether its names resolve to the addresses of its replicas instead of its own
/// @param addressBlocks the first address of each further block, for replicas beyond the fifteenth
/// @param backends present for a service document, which has no replicas of its own
public record Discovery(
        List<String> aliases, boolean headless, List<String> addressBlocks, Optional<Backends> backends) {
    /// The field with the [#addressBlocks], which the network chooses.
    public static final String ADDRESS_BLOCKS = "addressBlocks";
    /// The fields that make a service document a deployment without replicas. So nodes of earlier versions can read
    /// it, and know that its address is taken.
    public static final Map<String, Object> SERVICE_FIELDS =
            Map.of("driver", "service", "image", "none", "replicas", 0L);

    /// What a service document stands for. Exactly one part is not empty.
    ///
    /// @param targets names of deployments in its namespace
    /// @param selector labels that a deployment in its namespace must have
    /// @param externalName a DNS name or IPv4 address
    public record Backends(List<String> targets, Map<String, String> selector, String externalName) {
        /// Such as `blue,green` or `app=web`.
        public String describe() {
            return externalName
                    + String.join(",", targets)
                    + selector.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
        }

        /// @param namespace of the service
        public boolean includes(String namespace, Deployment other) {
            return other.namespace().equals(namespace)
                    && !other.discovery().isService()
                    && other.machine().isEmpty()
                    && (selector.isEmpty()
                            ? targets.contains(other.name())
                            : other.labels().entrySet().containsAll(selector.entrySet()));
        }
    }

    /// Whether it belongs to a service document.
    public boolean isService() {
        return backends.isPresent();
    }

    /// Empty unless it belongs to a service document that is only another name for a host.
    public String externalName() {
        return backends.map(Backends::externalName).orElse("");
    }
}
