package network.mycelium.containers.runtime.oci;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.containers.runtime.spec.ContainerSpec;

/// Who sets each sysctl of a container. In a user namespace, runc has no rights over a network that it joins.
public record Sysctls(ContainerSpec spec) {
    private static final String WRITE = "while [ $# -gt 0 ]; do echo \"$2\" >\"/proc/sys/$1\" || exit; shift 2; done";

    Map<String, String> byRunc() {
        Map<String, String> own = new TreeMap<>(spec.options().sysctls());
        own.keySet().removeIf(this::isOutside);
        return own;
    }

    /// The command that sets the others; empty if there are none.
    public Optional<List<String>> command() {
        List<String> pairs = new ArrayList<>();
        spec.options().sysctls().forEach((name, value) -> {
            if (isOutside(name)) {
                pairs.addAll(List.of(name.replace('.', '/'), value));
            }
        });
        if (pairs.isEmpty()) {
            return Optional.empty();
        }
        pairs.addAll(
                0, List.of("nsenter", "--net=" + spec.foreignNetwork().orElseThrow(), "sh", "-c", WRITE, "sysctl"));
        return Optional.of(pairs);
    }

    private boolean isOutside(String name) {
        return name.startsWith("net.") && spec.foreignNetwork().isPresent();
    }
}
