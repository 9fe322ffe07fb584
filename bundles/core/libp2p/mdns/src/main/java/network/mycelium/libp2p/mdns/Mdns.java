package network.mycelium.libp2p.mdns;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerDiscovery;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// Finds peers on the local network (libp2p/specs discovery/mdns.md): asks now and then, answers those who ask, and
/// tells the node of whom it hears. Anybody on the link can say anything here; whether a peer is dialled is for
/// [PeerDiscovery] to say, and whether it may stay for the connection's own proof and the gates.
@Component(
        service = {},
        immediate = true,
        configurationPid = "network.mycelium.libp2p.mdns")
@Designate(ocd = MdnsConfig.class)
public final class Mdns {
    private static final Logger LOG = System.getLogger(Mdns.class.getName());
    /// As long as the records of the specification hold.
    private static final Duration TTL = Duration.ofMinutes(2);
    /// A record is multicast no more often on a link (RFC 6762, 6).
    private static final Duration ANSWER_INTERVAL = Duration.ofSeconds(1);

    private final Host host;
    private final PeerDiscovery discovery;
    private final List<String> interfaces;
    private final int port;
    private final String label = label();
    private final List<MdnsSocket> sockets = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final ControlLoop loop;
    /// Guarded by itself.
    private final ReportBudget budget;

    @Activate
    public Mdns(@Reference Host host, @Reference PeerDiscovery discovery, MdnsConfig config) {
        this(
                host,
                discovery,
                List.of(config.interfaces()),
                Duration.ofSeconds(Math.max(1, config.interval_seconds())),
                config.port());
    }

    Mdns(Host host, PeerDiscovery discovery, List<String> interfaces, Duration interval, int port) {
        this.host = host;
        this.discovery = discovery;
        this.interfaces = interfaces;
        this.loop = ControlLoop.every("mdns-ask", interval, this::ask);
        this.budget = new ReportBudget(interval, System.nanoTime());
        this.port = port;
    }

    private static String label() {
        var random = new SecureRandom();
        return random.ints(40, 0, 36)
                .mapToObj(i -> Character.toString(Character.forDigit(i, 36)))
                .collect(Collectors.joining());
    }

    @Activate
    void activate() throws SocketException {
        for (NetworkInterface network : NetworkInterface.networkInterfaces().toList()) {
            // It may be gone since it was listed.
            try {
                if (wanted(network)) {
                    sockets.add(new MdnsSocket(network, port));
                }
            } catch (IOException e) {
                LOG.log(Level.WARNING, "no multicast on {0}: {1}", network.getName(), e.getMessage());
            }
        }
        if (sockets.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "no network interface is usable for mDNS among {0}",
                    interfaces.isEmpty() ? "all that can multicast" : interfaces);
        }
        for (MdnsSocket socket : sockets) {
            threads.add(Thread.ofVirtual()
                    .name("mdns " + socket.network().getName())
                    .start(() -> listen(socket)));
        }
        loop.start();
    }

    private boolean wanted(NetworkInterface network) throws SocketException {
        return interfaces.isEmpty()
                ? network.isUp() && network.supportsMulticast() && !network.isLoopback()
                : interfaces.contains(network.getName());
    }

    private void ask() {
        sockets.forEach(socket -> send(socket, MdnsPacket.question()));
    }

    private void send(MdnsSocket socket, byte[] packet) {
        try {
            socket.send(packet);
        } catch (IOException e) {
            if (!loop.isClosed()) {
                // The interface may come back; the next question is tried all the same.
                LOG.log(
                        Level.DEBUG,
                        "nothing sent on {0}: {1}",
                        socket.network().getName(),
                        e.getMessage());
            }
        }
    }

    private void listen(MdnsSocket socket) {
        long answered = 0;
        while (!loop.isClosed() && !socket.isClosed()) {
            try {
                MdnsSocket.Received received = socket.receive();
                switch (MdnsPacket.read(received.packet())) {
                    case MdnsPacket.Question _ -> {
                        if (answered == 0 || System.nanoTime() - answered >= ANSWER_INTERVAL.toNanos()) {
                            answered = System.nanoTime();
                            answer(socket);
                        }
                    }
                    case MdnsPacket.Answer(List<Multiaddr> addresses) -> heard(socket, received.sender(), addresses);
                    case MdnsPacket.Other _ -> {}
                }
            } catch (IOException e) {
                LOG.log(Level.TRACE, "not an mDNS packet", e);
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "cannot handle an mDNS packet", e);
            }
        }
    }

    private void answer(MdnsSocket socket) {
        List<Multiaddr> reachable = host.addresses().stream()
                .filter(address -> isOf(address, socket.network()))
                .toList();
        if (!reachable.isEmpty()) {
            send(socket, MdnsPacket.answer(label, host.id(), reachable));
        }
    }

    /// Addresses of other interfaces would not be reached from this link.
    private static boolean isOf(Multiaddr address, NetworkInterface network) {
        return address.isTcp() && network.inetAddresses().anyMatch(MdnsPacket.ip(address)::equals);
    }

    /// Addresses beyond this link are not what a neighbour can tell: who names them would have this node dial
    /// strangers.
    private static boolean isOnLink(Multiaddr address, NetworkInterface network) {
        return address.withoutPeer().isTcp()
                && MdnsPacket.isNumber(address)
                && OnLink.test(network, MdnsPacket.ip(address));
    }

    private void heard(MdnsSocket socket, InetAddress sender, List<Multiaddr> addresses) {
        Map<PeerId, List<Multiaddr>> byPeer = addresses.stream()
                .filter(address -> isOnLink(address, socket.network()))
                .collect(Collectors.groupingBy(
                        address -> address.peer().orElseThrow(),
                        Collectors.mapping(Multiaddr::withoutPeer, Collectors.toList())));
        byPeer.forEach((peer, at) -> {
            if (!peer.equals(host.id()) && mayReport(sender, peer)) {
                discovery.found(peer, at, TTL);
            }
        });
    }

    private boolean mayReport(InetAddress sender, PeerId peer) {
        synchronized (budget) {
            return budget.take(sender, peer, System.nanoTime());
        }
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        loop.close();
        sockets.forEach(MdnsSocket::close);
        loop.join();
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
