package network.mycelium.identity.provider.seed;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.SeedSpores.SeedSpore;
import network.mycelium.identity.SeedSpores.Whereabouts;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Brings a node that misses members back to them, by the addresses in the seed spores. What it reads there is
/// nothing but addresses to dial: the peer book keeps one once the member has proved at it who it is.
@Component(
        immediate = true,
        service = {})
public final class SeedRejoin implements ConnectionListener, AutoCloseable {
    private static final Logger LOG = System.getLogger(SeedRejoin.class.getName());
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final SeedSpores seeds;
    private final NetworkIdentity identity;
    private final Host host;
    private AutoCloseable listening = () -> {};
    private final SeedReadSchedule times = new SeedReadSchedule(System.nanoTime());
    private final ControlLoop loop = ControlLoop.adaptive("way back", PERIOD, this::lookIfDue);

    @Activate
    public SeedRejoin(@Reference SeedSpores seeds, @Reference NetworkIdentity identity, @Reference Host host) {
        this.seeds = seeds;
        this.identity = identity;
        this.host = host;
    }

    @Activate
    void start() {
        listening = host.listen(this);
        loop.start();
    }

    @Override
    public void connected(Connection connection) {
        loop.wakeSpaced(PERIOD);
    }

    @Override
    public void disconnected(Connection connection) {
        loop.wakeSpaced(PERIOD);
    }

    private Duration lookIfDue() {
        int connected = (int)
                host.connections().stream().map(Connection::peer).distinct().count();
        if (times.isDue(connected, others(), System.nanoTime())) {
            look();
        }
        return times.left(System.nanoTime());
    }

    private int others() {
        return (int) identity.members().stream()
                .filter(member -> !member.revoked() && !member.peer().equals(host.id()))
                .count();
    }

    /// Reads all places at once, whatever the time is, and dials whom each names as soon as it answers.
    /// Returns when all were read.
    public void look() {
        Set<Whereabouts> dialled = ConcurrentHashMap.newKeySet();
        seeds.newest().ifPresent(spore -> dial(spore, dialled));
        try (var readers = Executors.newVirtualThreadPerTaskExecutor()) {
            seeds.places().forEach(place -> readers.execute(() -> read(place, dialled)));
        }
    }

    private void read(URI place, Set<Whereabouts> dialled) {
        try {
            seeds.read(place).ifPresent(spore -> dial(spore, dialled));
        } catch (IdentityException e) {
            LOG.log(Level.INFO, e.getMessage());
        }
    }

    /// @param dialled by this look already: several places may say the same
    private void dial(SeedSpore spore, Set<Whereabouts> dialled) {
        for (Whereabouts member : spore.content().backbone()) {
            PeerId peer = member.peer();
            boolean missed = !peer.equals(host.id())
                    && host.connection(peer).isEmpty()
                    && identity.member(peer).filter(Member::revoked).isEmpty();
            if (missed && dialled.add(member)) {
                Thread.ofVirtual().name("seed " + peer.brief()).start(() -> connect(peer, member.addresses()));
            }
        }
    }

    private void connect(PeerId peer, List<Multiaddr> addresses) {
        try {
            host.connect(peer, addresses);
            LOG.log(Level.INFO, "reconnected to {0} through a seed spore", peer);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} is unreachable at the address in a seed spore: {1}", peer, e.getMessage());
        }
    }

    @Override
    @Deactivate
    public void close() throws Exception {
        loop.close();
        listening.close();
    }
}
