package network.mycelium.containers.network.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// How a node resolves names for its containers.
///
/// @param address where it is asked, such as the bridge's
/// @param domain what names of services end with, after `svc`
/// @param resolvers who is asked for other names, in this order; empty: such names are refused
public record DnsSettings(InetSocketAddress address, String domain, List<InetSocketAddress> resolvers) {
    public static final String DOMAIN = "cluster.local";
    private static final int PORT = 53;

    public DnsSettings {
        if (!domain.matches("[a-z0-9]([a-z0-9.-]{0,100}[a-z0-9])?")) {
            throw new IllegalArgumentException("Invalid domain '%s'".formatted(domain));
        }
        resolvers = List.copyOf(resolvers);
    }

    /// Names in `cluster.local`; the machine's own resolvers know the others.
    ///
    /// @throws IOException if `/etc/resolv.conf` cannot be read
    public static DnsSettings of(InetAddress bridge) throws IOException {
        Path file = Path.of("/etc/resolv.conf");
        List<InetSocketAddress> resolvers = Files.exists(file) ? resolvers(Files.readString(file), bridge) : List.of();
        return new DnsSettings(new InetSocketAddress(bridge, PORT), DOMAIN, resolvers);
    }

    /// @param text of a `resolv.conf`
    /// @param own which would be asked for ever
    static List<InetSocketAddress> resolvers(String text, InetAddress own) {
        return text.lines()
                .map(line -> line.strip().split("\\s+"))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .map(words -> InetAddress.ofLiteral(words[1]))
                .filter(address -> !address.equals(own))
                .map(address -> new InetSocketAddress(address, PORT))
                .toList();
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
