package network.mycelium.libp2p.core.dns;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/// Looks up the TXT records of a DNS name.
@FunctionalInterface
public interface TxtRecords {
    /// @return empty if the name does not exist or has none
    /// @throws IOException if no server answers
    List<String> of(String name) throws IOException;

    /// Asks the host's name servers, without a cache.
    static TxtRecords system() {
        return new JndiTxtRecords("dns:");
    }

    /// Asks one name server, without a cache.
    static TxtRecords server(InetSocketAddress server) {
        String host = server.getHostString();
        return new JndiTxtRecords(
                "dns://%s:%d".formatted(host.contains(":") ? "[" + host + "]" : host, server.getPort()));
    }
}
