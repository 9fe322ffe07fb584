package network.mycelium.containers.network.dns;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/// How a node resolves names for its containers.
///
/// @param address where it is asked, such as the bridge's
/// @param domain what names of services end with, after `svc`
/// @param resolvers who is asked for other names, in this order; empty: such names are refused
public record DnsSettings(InetSocketAddress address, String domain, Supplier<List<InetSocketAddress>> resolvers) {
    static final int PORT = 53;

    public DnsSettings {
        if (!domain.matches("[a-z0-9]([a-z0-9.-]{0,100}[a-z0-9])?")) {
            throw new IllegalArgumentException("Invalid domain '%s'".formatted(domain));
        }
    }

    public DnsSettings(InetSocketAddress address, String domain, List<InetSocketAddress> resolvers) {
        this(address, domain, () -> resolvers);
    }

    /// The host's resolvers know the names outside of the domain.
    public static DnsSettings of(InetAddress bridge, String domain) {
        return new DnsSettings(
                new InetSocketAddress(bridge, PORT),
                domain,
                new HostResolvers(Path.of("/etc/resolv.conf"), bridge, System::nanoTime));
    }

    /// What a container's `/etc/resolv.conf` says.
    ///
    /// @param namespace of its service: names there need no more than the service's
    public String resolvConf(String namespace) {
        return """
                nameserver %s
                search %s.svc.%s svc.%3$s %3$s
                options ndots:2
                """.formatted(address.getAddress().getHostAddress(), namespace, domain);
    }
}
