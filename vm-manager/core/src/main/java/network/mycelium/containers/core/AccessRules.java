package network.mycelium.containers.core;

import java.util.List;

/// Who may connect to the service. If `services` and `namespaces` are both empty, all containers may.
///
/// @param services whose containers may, as `NAME.NAMESPACE`
/// @param nodes peer ids from which connections may come; empty for all
/// @param machines whether processes outside of containers may, even if containers are restricted
/// @param namespaces whose containers may
/// @param networks other networks whose clients may, by the names of their agreements
public record AccessRules(
        List<String> services, List<String> nodes, boolean machines, List<String> namespaces, List<String> networks) {}
