package network.mycelium.component.director;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Lease;
import network.mycelium.identity.JoinRelay;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Holds a lease on the component `nat` while this node or another member needs a relay. It uses only what identify and
/// SWIM report anyway, and runs only after a change.
@Component(immediate = true, service = JoinRelay.class, property = Constants.SERVICE_RANKING + ":Integer=100")
public final class NatLoader implements JoinRelay, ConnectionListener {
    private static final String COMPONENT = "nat";
    /// A node offers this protocol while it needs a relay.
    private static final String STOP = "/libp2p/circuit/relay/0.2.0/stop";

    private static final Duration SPACING = Duration.ofMillis(500);
    private static final Duration RETRY = Duration.ofMinutes(1);
    /// How long a join keeps the component. By then the new member knows whether it needs it.
    private static final Duration JOIN = Duration.ofMinutes(1);

    private final Host host;
    private final AddressManager addresses;
    private final ComponentManager components;
    private final ControlLoop loop = ControlLoop.adaptive("nat-loader", RETRY, this::reconcile);
    private final AutoCloseable connections;
    private volatile Presence presence;
    private AutoCloseable members = () -> {};
    private volatile long joinEnd = System.nanoTime();
    private long nextAttempt = System.nanoTime();
    /// Guarded by this.
    private Lease lease;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, target = "(provider=nat)")
    volatile JoinRelay relay;

    @Activate
    public NatLoader(
            @Reference Host host, @Reference AddressManager addresses, @Reference ComponentManager components) {
        this.host = host;
        this.addresses = addresses;
        this.components = components;
        this.connections = host.listen(this);
        loop.start();
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void setPresence(Presence service) {
        presence = service;
        members = service.listen(() -> loop.wakeSpaced(SPACING));
        loop.wake();
    }

    void unsetPresence(Presence service) throws Exception {
        if (presence == service) {
            presence = null;
            members.close();
            loop.wake();
        }
    }

    @Override
    public void identified(PeerInfo peer) {
        loop.wakeSpaced(SPACING);
    }

    @Override
    public Connection connect(PeerId issuer, List<Multiaddr> at, byte[] pass) throws IOException {
        joinEnd = System.nanoTime() + JOIN.toNanos();
        String problem = "it is not active";
        try {
            acquire();
        } catch (ComponentException e) {
            problem = e.getMessage();
        }
        loop.wake();
        JoinRelay loaded = relay;
        if (loaded != null) {
            return loaded.connect(issuer, at, pass);
        }
        try {
            return host.connect(issuer, at);
        } catch (IOException e) {
            throw new IOException("%s. Its relays require the component nat: %s".formatted(e.getMessage(), problem), e);
        }
    }

    private Duration reconcile() throws ComponentException, SocketException {
        long now = System.nanoTime();
        if (now - joinEnd >= 0 && !isNeeded()) {
            release();
            return ControlLoop.UNTIL_WOKEN;
        }
        if (now - nextAttempt >= 0) {
            nextAttempt = now + RETRY.toNanos();
            acquire();
            nextAttempt = now;
        }
        return RETRY.dividedBy(2);
    }

    private boolean isNeeded() throws SocketException {
        Presence all = presence;
        return all != null
                && (host.protocols().contains(STOP)
                        || isBehindNat()
                        || host.connections().stream()
                                .flatMap(connection -> host.peer(connection.peer()).stream())
                                .anyMatch(peer -> peer.protocols().contains(STOP))
                        || all.present().stream()
                                .flatMap(member -> member.addresses().stream())
                                .anyMatch(Multiaddr::isRelayed));
    }

    /// Whether a member sees this node at an IP address that the node neither has nor announces.
    private boolean isBehindNat() throws SocketException {
        for (Multiaddr seen : addresses.candidates()) {
            Multiaddr.Part ip = seen.parts().getFirst();
            boolean announced = addresses.addresses().stream()
                    .anyMatch(own -> !own.isRelayed() && own.parts().getFirst().equals(ip));
            if (!announced && NetworkInterface.getByInetAddress(InetAddress.ofLiteral(ip.value())) == null) {
                return true;
            }
        }
        return false;
    }

    private void acquire() throws ComponentException {
        synchronized (this) {
            if (lease != null) {
                return;
            }
        }
        // Without the lock, because deactivation must not wait for the component manager.
        Lease granted = components.acquire(COMPONENT, "NAT traversal");
        synchronized (this) {
            if (lease == null && !loop.isClosed()) {
                lease = granted;
                return;
            }
        }
        granted.close();
    }

    private synchronized void release() {
        if (lease != null) {
            lease.close();
            lease = null;
        }
    }

    @Deactivate
    void deactivate() throws Exception {
        loop.close();
        connections.close();
        release();
    }
}
