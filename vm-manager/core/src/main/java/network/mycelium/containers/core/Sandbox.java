package network.mycelium.containers.core;

import java.util.List;
import java.util.Map;

/// Settings of the namespaces and processes of each container of a replica.
///
/// @param init whether the first process is an init that forwards signals and reaps orphans
/// @param hostname empty for the replica's name
/// @param extraHosts addresses by name, for `/etc/hosts`; [#HOST_GATEWAY] is the node's address
/// @param ulimits by name, such as `nofile`
/// @param shmMiB the size of `/dev/shm`
/// @param dropCapabilities of the default ones, or [#ALL]
/// @param noNewPrivileges whether setuid bits and file capabilities have no effect
/// @param appArmor whether it gets the default profile, where the host has AppArmor
public record Sandbox(
        boolean init,
        String hostname,
        Map<String, String> extraHosts,
        Map<String, Ulimit> ulimits,
        Map<String, String> sysctls,
        long shmMiB,
        List<String> dropCapabilities,
        boolean noNewPrivileges,
        boolean appArmor) {
    public static final String HOST_GATEWAY = "host-gateway";
    public static final String ALL = "ALL";

    /// -1 is unlimited.
    public record Ulimit(long soft, long hard) {}
}
