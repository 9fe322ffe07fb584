package network.mycelium.containers.provider.compose.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// A Compose project with its files merged, its variables substituted and every short syntax expanded.
///
/// @param model has `services`, `volumes`, `networks`, `secrets` and `configs`. Paths in it are absolute
/// @param enabled the names of the services that the active profiles select, each after its dependencies
/// @param variables the caller's, and those of `.env`
public record Project(String name, Node model, List<String> enabled, Map<String, String> variables) {
    /// Marks a bind mount whose source is a file of the caller, not of a node.
    public static final String OF_CALLER = "x-of-caller";

    public Node service(String service) {
        return model.get("services", service);
    }

    /// Also those that are not enabled.
    public Set<String> services() {
        return model.get("services").map().keySet();
    }
}
