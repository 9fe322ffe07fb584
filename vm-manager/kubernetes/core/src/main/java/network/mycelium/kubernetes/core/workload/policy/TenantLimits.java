package network.mycelium.kubernetes.core.workload.policy;

import java.util.Set;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;

/// What a token that is limited to namespaces may not write.
final class TenantLimits {
    private TenantLimits() {}

    /// @throws StatusException Forbidden
    static void require(CompiledObject compiled) {
        JsonObject document = compiled.document();
        boolean publishes = compiled.key().kind() == Kind.SERVICE
                ? Set.of("NodePort", "LoadBalancer").contains(compiled.source().text("spec", "type"))
                : Workload.of(compiled.source()).containers().stream()
                        .flatMap(container -> container.children("ports").stream())
                        .anyMatch(port -> port.number("hostPort") != 0);
        refuse(compiled, publishes, "open ports on the nodes");
        refuse(
                compiled,
                CompiledObject.volumes(document)
                        .anyMatch(volume -> volume.text("kind").equals("host")),
                "mount host paths");
        refuse(compiled, !document.list("security", "capabilities").isEmpty(), "add capabilities");
        refuse(compiled, Boolean.FALSE.equals(document.at("security", "seccomp")), "disable seccomp");
        refuse(compiled, Boolean.FALSE.equals(document.at("security", "appArmor")), "disable AppArmor");
    }

    private static void refuse(CompiledObject compiled, boolean applies, String action) {
        if (applies) {
            throw StatusException.forbidden(compiled.key(), "a token that is limited to namespaces cannot " + action);
        }
    }
}
