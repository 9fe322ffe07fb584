package network.mycelium.containers.runtime.spec;

import java.util.Set;

/// How a container is kept apart from its machine.
///
/// @param readOnlyRoot whether it can write to its mounts alone
/// @param userNamespace whether its root is an unprivileged user of the host. Its files keep their owners. It cannot do
///                      what needs rights over a network that it joins.
/// @param seccomp whether the kernel's rarer calls are refused; only what needs them should go without
/// @param appArmor whether it gets the default profile, where the host has AppArmor
/// @param capabilities names as `CAP_NET_RAW`, beside or instead of [#CAPABILITIES]
public record Security(
        boolean readOnlyRoot, boolean userNamespace, boolean seccomp, boolean appArmor, Set<String> capabilities) {
    /// What root can do in a container by default: what packages need to drop their rights by themselves.
    public static final Set<String> CAPABILITIES = Set.of(
            "CAP_CHOWN",
            "CAP_DAC_OVERRIDE",
            "CAP_FOWNER",
            "CAP_FSETID",
            "CAP_KILL",
            "CAP_NET_BIND_SERVICE",
            "CAP_SETFCAP",
            "CAP_SETGID",
            "CAP_SETPCAP",
            "CAP_SETUID",
            "CAP_SYS_CHROOT");

    public static final Security USUAL = new Security(false, false, true, CAPABILITIES);

    public Security {
        capabilities = Set.copyOf(capabilities);
    }

    public Security(boolean readOnlyRoot, boolean userNamespace, boolean seccomp, Set<String> capabilities) {
        this(readOnlyRoot, userNamespace, seccomp, true, capabilities);
    }
}
