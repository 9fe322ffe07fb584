package network.mycelium.libp2p.core.dns;

import java.io.IOException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.Multiaddr;

/// Resolves `/dnsaddr/NAME` by the TXT records `dnsaddr=MULTIADDR` of `_dnsaddr.NAME`. Thread-safe.
///
/// A record may refer to another name. One call follows at most 4 levels, makes 32 lookups and returns 32 addresses.
public record DnsaddrResolver(TxtRecords records) {
    static final int MAX_LEVELS = 4;
    static final int MAX_RESULTS = 32;
    static final int MAX_LOOKUPS = 32;
    private static final String PREFIX = "dnsaddr=";

    public static boolean isDnsaddr(Multiaddr address) {
        return address.parts().getFirst().protocol() == Multiaddr.Protocol.DNSADDR;
    }

    /// @param address if it ends in `/p2p/ID`, records of other peers are skipped
    /// @return at least one address; any other address than a `/dnsaddr` stands for itself
    /// @throws IOException if there is none, with the reason
    public List<Multiaddr> resolve(Multiaddr address) throws IOException {
        if (!isDnsaddr(address)) {
            return List.of(address);
        }
        Set<Multiaddr> results = new LinkedHashSet<>();
        Set<String> asked = new HashSet<>();
        List<Multiaddr> level = List.of(address);
        IOException failure = null;
        for (int depth = 0; depth < MAX_LEVELS; depth++) {
            List<Multiaddr> next = new ArrayList<>();
            for (Multiaddr one : level) {
                String name = one.parts().getFirst().value().toLowerCase(Locale.ROOT);
                if (results.size() < MAX_RESULTS && asked.size() < MAX_LOOKUPS && asked.add(name)) {
                    try {
                        lookUp(name, address).forEach(found -> (isDnsaddr(found) ? next : results).add(found));
                    } catch (IOException e) {
                        // Other names may still have addresses.
                        failure = e;
                    }
                }
            }
            level = next;
        }
        if (results.isEmpty()) {
            throw failure != null ? failure : notFound(address, !level.isEmpty());
        }
        return results.stream().limit(MAX_RESULTS).toList();
    }

    private static IOException notFound(Multiaddr address, boolean tooDeep) {
        String name = "_dnsaddr." + address.parts().getFirst().value();
        return new UnknownHostException(
                tooDeep
                        ? "the records of %s are nested more than %d levels deep".formatted(name, MAX_LEVELS)
                        : "%s has no TXT record dnsaddr=MULTIADDR%s"
                                .formatted(
                                        name,
                                        address.peer()
                                                .map(peer -> " for " + peer)
                                                .orElse("")));
    }

    private List<Multiaddr> lookUp(String name, Multiaddr wanted) throws IOException {
        return records.of("_dnsaddr." + name).stream()
                .filter(text -> text.startsWith(PREFIX))
                .flatMap(text -> parse(text.substring(PREFIX.length())).stream())
                .filter(found -> wanted.peer().isEmpty()
                        || found.peer().isEmpty()
                        || found.peer().equals(wanted.peer()))
                .toList();
    }

    private static Optional<Multiaddr> parse(String text) {
        try {
            return Optional.of(Multiaddr.parse(text.strip()));
        } catch (IllegalArgumentException e) {
            // Other implementations publish protocols that this one does not know.
            return Optional.empty();
        }
    }
}
