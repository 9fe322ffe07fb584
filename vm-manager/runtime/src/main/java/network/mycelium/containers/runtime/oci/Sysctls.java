package network.mycelium.containers.runtime.oci;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mycelium.containers.runtime.namespace.UserNamespace;
import network.mycelium.containers.runtime.spec.ContainerSpec;

/// Who sets each sysctl of a container. In a user namespace, runc has no rights over a network that it joins.
public record Sysctls(ContainerSpec spec) {
    private static final String WRITE = "while [ $# -gt 0 ]; do echo \"$2\" >\"/proc/sys/$1\" || exit; shift 2; done";

    private static final String PING = "net.ipv4.ping_group_range";
    private static final Pattern GROUP = Pattern.compile("\\d{1,10}");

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
                pairs.addAll(List.of(name.replace('.', '/'), name.equals(PING) ? onHost(value) : value));
            }
        });
        if (pairs.isEmpty()) {
            return Optional.empty();
        }
        pairs.addAll(
                0, List.of("nsenter", "--net=" + spec.foreignNetwork().orElseThrow(), "sh", "-c", WRITE, "sysctl"));
        return Optional.of(pairs);
    }

    /// A range of the container's groups, as the host numbers them.
    private static String onHost(String range) {
        return GROUP.matcher(range)
                .replaceAll(group -> Long.toString(UserNamespace.onHost(Long.parseLong(group.group()))));
    }

    private boolean isOutside(String name) {
        return name.startsWith("net.") && spec.foreignNetwork().isPresent();
    }
}
