package network.mycelium.containers.runtime.spec;

import java.util.List;
import java.util.Map;

/// Settings of a container's processes and namespaces that most containers leave alone.
///
/// @param init whether the host's static init is the first process; it forwards signals and reaps orphans
/// @param preStop runs in the container before its stop signal, within the grace period; empty for none
/// @param ulimits by name, such as `nofile`
/// @param sysctls of its namespaces, such as `net.core.somaxconn`
/// @param shmBytes the size of `/dev/shm`
/// @param newPrivileges whether setuid bits and file capabilities take effect, up to the container's capabilities
public record Options(
        boolean init,
        List<String> preStop,
        Map<String, Ulimit> ulimits,
        Map<String, String> sysctls,
        long shmBytes,
        boolean newPrivileges) {
    public static final Options NONE = new Options(false, List.of(), Map.of(), Map.of(), 64L << 20, false);

    /// -1 is unlimited.
    public record Ulimit(long soft, long hard) {}

    public Options {
        preStop = List.copyOf(preStop);
        ulimits = Map.copyOf(ulimits);
        sysctls = Map.copyOf(sysctls);
    }
}
