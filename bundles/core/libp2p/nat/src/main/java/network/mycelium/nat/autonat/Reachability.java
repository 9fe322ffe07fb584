package network.mycelium.nat.autonat;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.core.autonat.AutoNatClient;
import network.mycelium.libp2p.core.autonat.AutoNatClient.Outcome;
import network.mycelium.libp2p.core.autonat.AutoNatMessage;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.peer.Hosts;
import network.mycelium.nat.peer.Tasks;
import network.mycelium.nat.relay.CircuitTransport;
import network.mycelium.support.rate.Backoff;

/// Finds out whether this node is behind NAT, and whether other peers can dial it. It announces a router's address
/// after a dial-back has arrived there. Thread-safe; no method blocks.
public final class Reachability implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Reachability.class.getName());
    private static final Duration RECHECK = Duration.ofMinutes(5);
    private static final Backoff RETRY = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(1));
    /// The only peer that sees a router's address may restart.
    private static final Duration NAT_MEMORY = Duration.ofMinutes(1);

    private static final int MAX_SERVERS = 2;
    private static final int MAX_ADDRESSES = 4;
    private static final String CHECK = "dial-back";

    public enum Verdict {
        UNKNOWN,
        REACHABLE,
        UNREACHABLE;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param address where the dial-back arrived
    private record Finding(Verdict verdict, Optional<Multiaddr> address) {
        static final Finding NONE = new Finding(Verdict.UNKNOWN, Optional.empty());
    }

    private final Host host;
    private final AddressManager addresses;
    private final AutoNatClient client;
    private final Tasks tasks;
    private final Runnable changed;
    private Finding finding = Finding.NONE;
    /// What peers report of this node, and it neither has nor is configured to announce.
    private List<Multiaddr> translated = List.of();

    private long translatedAt;
    /// What the finding depends on.
    private Set<Object> basis = Set.of();

    private Optional<Multiaddr> confirmed = Optional.empty();
    private AutoCloseable announcement = () -> {};
    private long due = System.nanoTime();
    private int retries;
    private boolean doubted;
    private boolean closed;

    public Reachability(Host host, AddressManager addresses, AutoNatClient client, Tasks tasks, Runnable changed) {
        this.host = host;
        this.addresses = addresses;
        this.client = client;
        this.tasks = tasks;
        this.changed = changed;
    }

    /// @return whether peers see this node at other IP addresses than before
    public synchronized boolean update() throws SocketException {
        List<Multiaddr> own = own();
        boolean moved = observe(own);
        Set<Object> now = new HashSet<>(own);
        now.addAll(hosts(translated));
        translated.stream().findFirst().ifPresent(now::add);
        if (!now.equals(basis)) {
            basis = now;
            due = System.nanoTime();
            retries = 0;
        }
        if (moved) {
            found(Finding.NONE);
        }
        List<Connection> servers = System.nanoTime() - due >= 0 ? servers() : List.of();
        if (!servers.isEmpty()) {
            List<Multiaddr> seen = translated;
            tasks.start(CHECK, this, () -> checked(now, check(servers, own, seen)));
        }
        return moved;
    }

    /// The direct addresses that this node announces without this class.
    private List<Multiaddr> own() {
        return addresses.addresses().stream()
                .filter(address -> !address.isRelayed() && !confirmed.equals(Optional.of(address)))
                .toList();
    }

    private boolean observe(List<Multiaddr> own) throws SocketException {
        List<Multiaddr> candidates = addresses.candidates();
        List<Multiaddr> seen = new ArrayList<>();
        for (Multiaddr candidate : candidates) {
            if (own.stream().noneMatch(a -> Addresses.sameHost(a, candidate)) && !Addresses.isLocal(candidate)) {
                seen.add(candidate);
            }
        }
        long now = System.nanoTime();
        if (candidates.isEmpty() && now - translatedAt < NAT_MEMORY.toNanos()) {
            return false;
        }
        boolean moved = !hosts(translated).containsAll(hosts(seen));
        translated = List.copyOf(seen);
        translatedAt = now;
        return moved;
    }

    private static List<Multiaddr.Part> hosts(List<Multiaddr> addresses) {
        return addresses.stream().map(address -> address.parts().getFirst()).toList();
    }

    /// A neighbour behind the same router can always dial this node, which proves nothing.
    private List<Connection> servers() {
        List<Connection> all = new ArrayList<>(Hosts.offering(host, AutoNatMessage.DIAL_REQUEST));
        all.removeIf(server ->
                isOnLan(server) && (!translated.isEmpty() || Hosts.offers(host, server.peer(), CircuitTransport.STOP)));
        if (all.stream().anyMatch(server -> Addresses.isPublic(server.remote()))) {
            all.removeIf(server -> !Addresses.isPublic(server.remote()));
        }
        Collections.shuffle(all);
        return all.stream().limit(MAX_SERVERS).toList();
    }

    /// Whether the peer has a private address, and no router translates either side's.
    private boolean isOnLan(Connection server) {
        return !Addresses.isPublic(server.remote())
                && server.observed().stream().allMatch(seen -> Addresses.sameHost(seen, server.local()))
                && Hosts.addresses(host, server.peer()).stream()
                        .anyMatch(a -> !a.isRelayed() && Addresses.sameHost(a, server.remote()));
    }

    private Finding check(List<Connection> servers, List<Multiaddr> own, List<Multiaddr> seen) {
        Finding result = Finding.NONE;
        for (Connection server : servers) {
            try {
                for (Multiaddr address : candidates(server, own, seen)) {
                    Outcome outcome = client.check(server, List.of(address)).outcome();
                    if (outcome == Outcome.REACHABLE) {
                        return new Finding(Verdict.REACHABLE, Optional.of(address));
                    }
                    if (outcome == Outcome.UNREACHABLE) {
                        result = new Finding(Verdict.UNREACHABLE, Optional.empty());
                    }
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "{0} did not dial back: {1}", server.peer(), e.getMessage());
            }
        }
        return result;
    }

    /// A router that forwards the listening port may still use other ports for outbound connections.
    private static List<Multiaddr> candidates(Connection server, List<Multiaddr> own, List<Multiaddr> seen) {
        List<Multiaddr> tcp = own.stream()
                .filter(address -> address.isTcp() && Addresses.ip(address).isPresent())
                // A dial-back over IPv6 says nothing about the router of an IPv4 connection.
                .filter(address -> Addresses.isIpv6(address) == Addresses.isIpv6(server.local()))
                .toList();
        List<Multiaddr> local = tcp.stream()
                .filter(address -> Addresses.sameHost(address, server.local()))
                .toList();
        Stream<Multiaddr> forwarded = server.observed().stream()
                .flatMap(router -> local.stream()
                        .map(port -> new Multiaddr(
                                List.of(router.parts().getFirst(), port.parts().get(1)))));
        // A port mapping comes first, and then what most peers report.
        Stream<Multiaddr> behindRouter = Stream.concat(seen.stream().limit(2), forwarded);
        return Stream.concat(tcp.stream().filter(Addresses::isPublic), seen.isEmpty() ? local.stream() : behindRouter)
                .distinct()
                .limit(MAX_ADDRESSES)
                .toList();
    }

    private void checked(Set<Object> asked, Finding result) {
        synchronized (this) {
            if (closed || !asked.equals(basis)) {
                return;
            }
            // One lost dial-back must not end the circuits of a relay.
            doubted = !doubted && finding.verdict == Verdict.REACHABLE && result.verdict == Verdict.UNREACHABLE;
            boolean settled = result.verdict != Verdict.UNKNOWN && !doubted;
            retries = settled ? 0 : retries + 1;
            due = System.nanoTime() + (settled ? RECHECK : RETRY.delay(retries - 1)).toNanos();
            if (settled) {
                found(result);
            }
        }
        changed.run();
    }

    private void found(Finding result) {
        if (result.verdict != finding.verdict && result.verdict != Verdict.UNKNOWN) {
            LOG.log(Level.INFO, "a dial-back found this node {0}", result.verdict.text());
        }
        finding = result;
        Optional<Multiaddr> next = result.address.filter(address -> !own().contains(address));
        if (!next.equals(confirmed)) {
            Hosts.withdraw(announcement);
            confirmed = next;
            announcement = next.map(addresses::add).orElse(() -> {});
        }
    }

    public synchronized Verdict verdict() {
        return finding.verdict;
    }

    /// Where the last dial-back arrived.
    public synchronized Optional<Multiaddr> address() {
        return finding.address;
    }

    /// Where peers see this node, if a router translates its address and the operator has not announced that.
    public synchronized List<Multiaddr> translated() {
        return translated;
    }

    /// Whether this node announces a public address that a dial-back cannot test: a name, or another transport.
    public synchronized boolean hasUntestableAddress() {
        return own().stream()
                .anyMatch(address -> Addresses.isPublic(address)
                        && (!address.isTcp() || Addresses.ip(address).isEmpty()));
    }

    @Override
    public synchronized void close() {
        closed = true;
        found(Finding.NONE);
    }
}
