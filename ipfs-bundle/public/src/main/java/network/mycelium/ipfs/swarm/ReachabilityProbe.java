package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.dht.DhtAddresses;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.core.autonat.AutoNatClient;
import network.mycelium.libp2p.core.autonat.AutoNatMessage;

/// Asks connected AutoNAT v2 servers whether strangers can dial this host. For one thread.
final class ReachabilityProbe {
    private static final Logger LOG = System.getLogger(ReachabilityProbe.class.getName());
    private static final int MAX_ADDRESSES = 3;
    private static final int MAX_SERVERS = 6;

    /// Equal verdicts, from different networks, that decide.
    private static final int VOTES = 2;

    enum Reachability {
        UNKNOWN,
        REACHABLE,
        UNREACHABLE
    }

    /// @param address the one that was confirmed
    record Verdict(Reachability reachability, Optional<Multiaddr> address) {}

    /// One dial-back.
    interface Check {
        AutoNatClient.Result run(Connection server, List<Multiaddr> addresses) throws IOException;
    }

    private final Host host;
    private final Check check;

    ReachabilityProbe(Host host, Check check) {
        this.host = host;
        this.check = check;
    }

    /// @param candidates this host's addresses, and those at which peers saw it
    Verdict run(List<Multiaddr> candidates) {
        List<Connection> servers = servers();
        Reachability overall = Reachability.UNKNOWN;
        for (Multiaddr address : candidates.stream()
                .filter(one -> one.isTcp() && DhtAddresses.isGlobal(one))
                .distinct()
                .limit(MAX_ADDRESSES)
                .toList()) {
            Reachability found = poll(servers, address);
            if (found == Reachability.REACHABLE) {
                return new Verdict(found, Optional.of(address));
            }
            overall = found == Reachability.UNKNOWN ? overall : found;
        }
        return new Verdict(overall, Optional.empty());
    }

    /// Only peers that this node dialled count, so that a stranger cannot volunteer as a witness.
    private List<Connection> servers() {
        Map<String, Connection> byNetwork = new HashMap<>();
        for (Connection connection : host.connections()) {
            if (connection.outbound()
                    && host.peer(connection.peer())
                            .filter(peer -> peer.protocols().contains(AutoNatMessage.DIAL_REQUEST))
                            .isPresent()) {
                byNetwork.put(DhtAddresses.network(connection.remote()), connection);
            }
        }
        List<Connection> servers = new ArrayList<>(byNetwork.values());
        Collections.shuffle(servers);
        return servers.stream().limit(MAX_SERVERS).toList();
    }

    private Reachability poll(List<Connection> servers, Multiaddr address) {
        int needed = Math.min(VOTES, servers.size());
        int reached = 0;
        int failed = 0;
        for (Connection server : servers) {
            try {
                AutoNatClient.Outcome outcome =
                        check.run(server, List.of(address)).outcome();
                if (outcome == AutoNatClient.Outcome.REACHABLE && ++reached == needed) {
                    return Reachability.REACHABLE;
                }
                if (outcome == AutoNatClient.Outcome.UNREACHABLE && ++failed == needed) {
                    return Reachability.UNREACHABLE;
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "The AutoNAT server {0} did not respond: {1}", server.peer(), e.getMessage());
            }
        }
        return Reachability.UNKNOWN;
    }
}
