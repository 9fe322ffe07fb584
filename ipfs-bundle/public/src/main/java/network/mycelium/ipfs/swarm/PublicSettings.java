package network.mycelium.ipfs.swarm;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.core.dns.DnsaddrResolver;
import network.mycelium.node.command.Sizes;

/// The checked [PublicConfig].
///
/// @param uploadRate bytes per second; 0 for no limit
record PublicSettings(
        List<Multiaddr> bootstrap,
        List<Multiaddr> listen,
        List<Multiaddr> announce,
        boolean isLan,
        Mode mode,
        boolean gateway,
        long uploadRate,
        int connections) {
    /// At a lower rate, peers give up before a block arrives.
    private static final long MIN_RATE = 64 << 10;

    enum Mode {
        AUTO,
        CLIENT,
        SERVER
    }

    /// @throws IllegalArgumentException naming the invalid setting
    static PublicSettings of(PublicConfig config) {
        long rate = Sizes.parse(config.upload_rate());
        if (rate != 0 && rate < MIN_RATE) {
            throw new IllegalArgumentException(
                    "invalid upload.rate \"%s\": expected 0, or at least 64K".formatted(config.upload_rate()));
        }
        return new PublicSettings(
                addresses(
                        "bootstrap",
                        config.bootstrap(),
                        address -> DnsaddrResolver.isDnsaddr(address)
                                || (address.isTcp() && address.peer().isPresent()),
                        "/ip4/ADDRESS/tcp/PORT/p2p/ID, the same with /ip6 or /dns, or /dnsaddr/NAME"),
                addresses("listen", config.listen(), Multiaddr::isTcp, "/ip4/ADDRESS/tcp/PORT"),
                addresses("announce", config.announce(), Multiaddr::isTcp, "/ip4/ADDRESS/tcp/PORT"),
                keyword("dht", config.dht(), "wan", "lan").equals("lan"),
                Mode.valueOf(keyword("mode", config.mode(), "auto", "client", "server")
                        .toUpperCase(Locale.ROOT)),
                config.gateway(),
                rate,
                config.connections());
    }

    private static String keyword(String setting, String value, String... allowed) {
        if (!List.of(allowed).contains(value)) {
            throw new IllegalArgumentException(
                    "invalid %s \"%s\": expected %s".formatted(setting, value, String.join(" or ", allowed)));
        }
        return value;
    }

    private static List<Multiaddr> addresses(
            String setting, String[] values, Predicate<Multiaddr> isUsable, String expected) {
        List<Multiaddr> addresses = Arrays.stream(values)
                .filter(text -> !text.isBlank())
                .map(text -> Multiaddr.parse(text.strip()))
                .toList();
        for (Multiaddr address : addresses) {
            if (!isUsable.test(address)) {
                throw new IllegalArgumentException(
                        "invalid %s \"%s\": expected %s".formatted(setting, address, expected));
            }
        }
        return addresses;
    }

    /// Where to listen if [#listen] failed: on the next port if that is the default, and the members' host has it.
    ///
    /// @param members the addresses of the host for members
    Optional<List<Multiaddr>> fallback(List<Multiaddr> members) {
        boolean isTaken =
                members.stream().anyMatch(address -> address.toString().matches("/ip[46]/[^/]+/tcp/4001(/ws)?"));
        return Optional.of(everywhere(4002)).filter(_ -> isTaken && listen.equals(everywhere(4001)));
    }

    private static List<Multiaddr> everywhere(int port) {
        return List.of(Multiaddr.parse("/ip4/0.0.0.0/tcp/" + port), Multiaddr.parse("/ip6/::/tcp/" + port));
    }

    String protocol() {
        return isLan ? "/ipfs/lan/kad/1.0.0" : "/ipfs/kad/1.0.0";
    }
}
