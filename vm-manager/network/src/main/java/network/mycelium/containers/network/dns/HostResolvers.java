package network.mycelium.containers.network.dns;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The name servers of a `resolv.conf`. DHCP or another Wi-Fi changes it, so it is read for each query. Thread-safe.
///
/// @param own the node's own server, which would ask itself for ever
public record HostResolvers(Path file, InetAddress own) implements Supplier<List<InetSocketAddress>> {
    private static final Logger LOG = System.getLogger(HostResolvers.class.getName());

    public HostResolvers(InetAddress own) {
        this(Path.of("/etc/resolv.conf"), own);
    }

    @Override
    public List<InetSocketAddress> get() {
        try {
            return parse(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            LOG.log(e instanceof NoSuchFileException ? Level.DEBUG : Level.WARNING, "Cannot read {0}: {1}", file, e);
            return List.of();
        }
    }

    private List<InetSocketAddress> parse(String text) {
        List<InetSocketAddress> servers = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String[] words = line.replaceFirst("[#;].*", "").strip().split("\\s+", 3);
            try {
                if (words.length > 1 && words[0].equals("nameserver")) {
                    servers.add(new InetSocketAddress(InetAddress.ofLiteral(words[1]), DnsSettings.PORT));
                }
            } catch (IllegalArgumentException e) {
                // The C library skips it too, as when its interface is down.
                LOG.log(Level.DEBUG, "{0} has an invalid name server: {1}", file, e.getMessage());
            }
        }
        servers.removeIf(server -> server.getAddress().equals(own));
        return servers;
    }
}
