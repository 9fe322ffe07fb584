package network.mycelium.telemetry.provider.cluster;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Finds the members that run this component in their reports to the network.
@Component
public final class NetworkMembers implements Members {
    private static final Logger LOG = System.getLogger(NetworkMembers.class.getName());
    private static final String COMPONENT = "telemetry";
    private static final long CACHE_NANOS = Duration.ofSeconds(3).toNanos();
    /// A member that stops the component counts as down for this long, since an update or a restart looks the same.
    private static final long LINGER_NANOS = Duration.ofMinutes(5).toNanos();

    private final Host host;
    private final NetworkIdentity identity;
    private final String hostName = hostName();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Map<Presence, AutoCloseable> subscriptions = new ConcurrentHashMap<>();
    private final Map<PeerId, Long> lastAlive = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();
    private volatile Optional<View> cached = Optional.empty();

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    private record View(List<Peer> peers, long time, long changes) {}

    @Activate
    public NetworkMembers(@Reference Host host, @Reference NetworkIdentity identity) {
        this.host = host;
        this.identity = identity;
    }

    /// Avoids `InetAddress`, which can wait for DNS.
    private static String hostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the host name is unknown", e);
            return "localhost";
        }
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindPresence(Presence presence) {
        subscriptions.put(presence, presence.listen(this::changed));
        changed();
    }

    void unbindPresence(Presence presence) throws Exception {
        subscriptions.remove(presence).close();
        changed();
    }

    private void changed() {
        changes.incrementAndGet();
        listeners.forEach(Runnable::run);
    }

    @Override
    public Peer self() {
        return all().stream()
                .filter(peer -> peer.id().equals(host.id()))
                .findFirst()
                .orElseThrow();
    }

    private Peer findSelf() {
        return new Peer(host.id(), identity.member(host.id()).map(Member::name).orElse(hostName), true);
    }

    @Override
    public List<Peer> all() {
        long now = System.nanoTime();
        long version = changes.get();
        View view = cached.filter(last -> last.changes == version && now - last.time < CACHE_NANOS)
                .orElseGet(() -> new View(find(now), now, version));
        cached = Optional.of(view);
        return view.peers;
    }

    private List<Peer> find(long now) {
        List<Peer> peers = new ArrayList<>(List.of(findSelf()));
        Director current = director;
        if (current != null) {
            boolean directed =
                    current.directives().stream().anyMatch(one -> one.key().equals(COMPONENT));
            current.nodes().forEach(report -> peer(report, directed, now).ifPresent(peers::add));
        }
        lastAlive.values().removeIf(time -> now - time > LINGER_NANOS);
        peers.sort(Comparator.comparing(peer -> peer.id().toString()));
        return List.copyOf(peers);
    }

    private Optional<Peer> peer(Director.NodeReport report, boolean directed, long now) {
        PeerId id = PeerId.parse(report.peer());
        if (id.equals(host.id())) {
            return Optional.empty();
        }
        boolean offers = host.connection(id).isPresent()
                && host.peer(id)
                        .filter(known -> known.protocols().contains(PROTOCOL))
                        .isPresent();
        if (report.alive() && (offers || report.runs(COMPONENT))) {
            lastAlive.put(id, now);
            return Optional.of(new Peer(id, report.name(), true));
        }
        // After its own restart, this node has no report of a member that is down.
        boolean unknown = directed && !report.alive() && report.components().isEmpty();
        return report.has(COMPONENT) || unknown || lastAlive.containsKey(id)
                ? Optional.of(new Peer(id, report.name(), false))
                : Optional.empty();
    }

    @Override
    public AutoCloseable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
