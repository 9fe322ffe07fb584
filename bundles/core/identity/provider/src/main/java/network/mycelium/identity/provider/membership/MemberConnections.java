package network.mycelium.identity.provider.membership;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.Presence;
import network.mycelium.identity.core.swim.PartitionProbe;
import network.mycelium.identity.provider.presence.SwimPresence;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.loop.ControlLoop;

/// Keeps this node connected to those members who watch it and whom it watches, and to a few more where there are not
/// enough: after boot, when others went, and when a partition ends.
public final class MemberConnections implements ConnectionListener, AutoCloseable {
    private static final Logger LOG = System.getLogger(MemberConnections.class.getName());
    private static final int ENOUGH = 12;
    private static final int AT_ONCE = 3;
    private static final Duration SILENCE = Duration.ofSeconds(3);
    /// For a peer that has not been heard yet, so that nothing is known of its delays.
    private static final Duration FIRST_SILENCE = Duration.ofSeconds(20);
    /// Closing a connection ends all its streams, so it allows for more delay than a suspicion does.
    private static final int DELAYS = 6;

    private static final Duration PERIOD = Duration.ofSeconds(2);
    /// While only dead members are missing, a node that saves power dials them at this period.
    private static final Duration ECO_PERIOD = Duration.ofSeconds(6);

    private static final String TAG = "presence";
    private static final int WEIGHT = 100;

    private final Host host;
    private final Supplier<List<Member>> members;
    private final SwimPresence presence;
    private final Map<PeerId, List<Multiaddr>> hints;
    /// Silent ones that are asked whether they live.
    private final Set<PeerId> asked = ConcurrentHashMap.newKeySet();
    private final Set<PeerId> dialled = ConcurrentHashMap.newKeySet();
    private final ControlLoop loop = ControlLoop.adaptive("members", PERIOD, this::look);
    private final BooleanSupplier eco;
    private Set<PeerId> kept = Set.of();

    /// @param members who may be connected to, without this node
    /// @param hints where some of them were once
    /// @param eco whether this node saves power
    public MemberConnections(
            Host host,
            Supplier<List<Member>> members,
            SwimPresence presence,
            Map<PeerId, List<Multiaddr>> hints,
            BooleanSupplier eco) {
        this.eco = eco;
        this.hints = hints;
        this.host = host;
        this.members = members;
        this.presence = presence;
    }

    public MemberConnections start() {
        // The presence ends with this object, so the listener is not removed.
        var _ = presence.listen(this::changed);
        loop.start();
        return this;
    }

    /// The members, their states or the connections have changed.
    public void changed() {
        loop.wakeSpaced(PERIOD);
    }

    @Override
    public void connected(Connection connection) {
        changed();
    }

    private Duration look() {
        Set<PeerId> living = living();
        dropSilent(living);
        Set<PeerId> wanted = presence.wanted();
        keep(wanted);
        List<Member> others = members.get();
        missing(others, wanted, living).forEach(this::connect);
        Set<PeerId> connected =
                host.connections().stream().map(Connection::peer).collect(Collectors.toSet());
        long reachable =
                others.stream().filter(member -> living.contains(member.peer())).count();
        if (!connected.containsAll(wanted)
                || !living.containsAll(connected)
                || connected.size() < Math.min(ENOUGH, reachable)) {
            return PERIOD;
        }
        if (reachable < others.size()) {
            return eco.getAsBoolean() ? ECO_PERIOD : PERIOD;
        }
        return loop.untilMultipleOf(ControlLoop.RESTING);
    }

    private List<Member> missing(List<Member> others, Set<PeerId> wanted, Set<PeerId> living) {
        List<Member> missing = new ArrayList<>(others);
        int enough = Math.min(ENOUGH, missing.size());
        missing.removeIf(member -> host.connection(member.peer()).isPresent());
        var random = ThreadLocalRandom.current();
        Collections.shuffle(missing, random);
        int few = Math.clamp(enough - host.connections().size(), 0, AT_ONCE);
        List<Member> dead = missing.stream()
                .filter(member -> !living.contains(member.peer()))
                .toList();
        int back = PartitionProbe.isDue(living.size(), dead.size(), random) ? 1 : 0;
        return Stream.of(
                        missing.stream().filter(member -> wanted.contains(member.peer())),
                        missing.stream().limit(few),
                        dead.stream().limit(back))
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    private Set<PeerId> living() {
        return presence.present().stream().map(Presence.Present::peer).collect(Collectors.toSet());
    }

    /// The connections by which members watch each other are the last to be trimmed.
    private void keep(Set<PeerId> wanted) {
        Set<PeerId> former = new HashSet<>(kept);
        former.removeAll(wanted);
        former.forEach(peer -> host.tag(peer, TAG, 0));
        wanted.forEach(peer -> host.tag(peer, TAG, WEIGHT));
        kept = wanted;
    }

    /// A network that went away takes connections with it without a word; their repetitions would come later and later
    /// once it is back.
    private void dropSilent(Set<PeerId> heard) {
        Instant young = Instant.now().minus(SILENCE);
        for (Connection connection : host.connections()) {
            if (connection.opened().isBefore(young)
                    && !heard.contains(connection.peer())
                    && asked.add(connection.peer())) {
                Thread.ofVirtual().name("silent " + connection.peer()).start(() -> dropIfDead(connection));
            }
        }
    }

    private void dropIfDead(Connection connection) {
        try {
            PeerId peer = connection.peer();
            if (isDead(host, connection, pingTimeout(presence.state(peer), presence.delay(peer)))) {
                LOG.log(Level.DEBUG, "{0} does not respond; its connection is closed", connection.peer());
                connection.close();
            }
        } finally {
            asked.remove(connection.peer());
        }
    }

    static Duration pingTimeout(Presence.State state, Duration delay) {
        Duration least = state == Presence.State.DEAD ? FIRST_SILENCE : SILENCE;
        return Collections.max(List.of(least, delay.multipliedBy(DELAYS)));
    }

    /// A busy machine is silent too, and answers. Over a line that is full the answer comes late, but something comes.
    static boolean isDead(Host host, Connection connection, Duration timeout) {
        long before = connection.bytesIn();
        try {
            host.ping(connection.peer(), timeout);
            return false;
        } catch (IOException e) {
            return connection.bytesIn() == before;
        }
    }

    /// A live member accepts a new connection at once. A member that refuses it is suspected at once.
    @Override
    public void disconnected(Connection connection) {
        changed();
        PeerId peer = connection.peer();
        if (!loop.isClosed() && host.connection(peer).isEmpty()) {
            Thread.ofVirtual().name("again " + peer).start(() -> {
                if (presence.wanted().contains(peer)) {
                    members.get().stream()
                            .filter(member -> member.peer().equals(peer))
                            .forEach(this::connect);
                }
            });
        }
    }

    /// By the addresses that are known, under whatever key and whatever happened at them before: the network may be
    /// back.
    private void connect(Member member) {
        PeerId peer = member.peer();
        Set<Multiaddr> known = new LinkedHashSet<>();
        member.keys().forEach(key -> {
            host.peer(key).ifPresent(info -> known.addAll(info.addresses()));
            known.addAll(hints.getOrDefault(key, List.of()));
        });
        known.addAll(presence.addresses(peer));
        if (known.isEmpty() || loop.isClosed() || !dialled.add(peer)) {
            return;
        }
        Thread.ofVirtual().name("member " + peer).start(() -> {
            try {
                host.connect(peer, List.copyOf(known));
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "{0} is unreachable: {1}", peer, e.getMessage());
                if (isRefused(e)) {
                    presence.refused(peer);
                }
            } finally {
                dialled.remove(peer);
            }
        });
    }

    /// Its machine says at each address that nobody listens there.
    private static boolean isRefused(IOException failure) {
        Throwable[] each = failure.getSuppressed();
        return each.length > 0 && Stream.of(each).allMatch(ConnectException.class::isInstance);
    }

    @Override
    public void close() {
        loop.close();
    }
}
