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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The name servers of a `resolv.conf`. DHCP or another Wi-Fi changes it, so a query reads it again after a second.
/// Thread-safe.
final class HostResolvers implements Supplier<List<InetSocketAddress>> {
    private static final Logger LOG = System.getLogger(HostResolvers.class.getName());
    private static final long MAX_AGE = Duration.ofSeconds(1).toNanos();

    private final Path file;
    private final InetAddress own;
    private final LongSupplier nanos;

    // Both guarded by this.
    private List<InetSocketAddress> known = List.of();
    private long readAt;

    /// @param own the node's own server, which would ask itself for ever
    HostResolvers(Path file, InetAddress own, LongSupplier nanos) {
        this.file = file;
        this.own = own;
        this.nanos = nanos;
        this.readAt = nanos.getAsLong() - MAX_AGE;
    }

    @Override
    public synchronized List<InetSocketAddress> get() {
        long now = nanos.getAsLong();
        if (now - readAt >= MAX_AGE) {
            known = List.copyOf(read());
            readAt = now;
        }
        return known;
    }

    private List<InetSocketAddress> read() {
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
