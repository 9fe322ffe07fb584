package network.mycelium.spores.provider.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Management;
import network.mycelium.component.RolloutGate;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Watch;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The managers as this node knows them. It assigns the offices while it leads the primary spore, and performs the
/// duties of its own offices. A key stores each office's holder and report.
///
/// Threading: one thread looks once a second, another one follows the keys; all else may come from any.
@Component(service = {Management.class, RolloutGate.class, Managers.class})
public final class Managers implements Management, RolloutGate {
    private static final Range KEYS = Range.prefix(Office.PREFIX);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofSeconds(15);
    /// Between two things that a manager says: each is written to the disks of the group.
    private static final long SAID_MILLIS = 5_000;

    private static final Logger LOG = System.getLogger(Managers.class.getName());

    /// @param says empty until it has looked
    /// @param modified revision of the key
    record Holder(String peer, String says, long modified) {
        private static Holder of(KeyValue key) {
            String[] text = key.text().split("\n", 2);
            return new Holder(text[0], text.length > 1 ? text[1] : "", key.modified());
        }
    }

    private final String self;
    private final Coordination store;
    private final PrimaryGroup group;
    private final Supplier<List<NodeReport>> nodes;
    private final Map<Office, Duty> duties;
    private final Map<Office, Long> said = new HashMap<>();
    private final ControlLoop looking =
            ControlLoop.every("managers", PERIOD, this::pass).aligned();
    private final ControlLoop following = ControlLoop.adaptive("managers' keys", PERIOD, this::follow);

    private volatile Map<Office, Holder> holders = Map.of();
    private volatile Standing standing = new Standing(State.SOUGHT, "no manager is elected yet");
    private volatile boolean reached;

    @Activate
    public Managers(
            @Reference Host host,
            @Reference Coordination store,
            @Reference PrimaryGroup group,
            @Reference Director director) {
        this(
                host.id().toString(),
                store,
                group,
                director::nodes,
                Map.of(
                        Office.NETWORK, new NetworkOverview(director::directives, director::placement),
                        Office.UPDATES, new UpdatePause(),
                        Office.CONFIGURATION, new SettingsOverview()));
    }

    Managers(
            String self,
            Coordination store,
            PrimaryGroup group,
            Supplier<List<NodeReport>> nodes,
            Map<Office, Duty> duties) {
        this.self = self;
        this.store = store;
        this.group = group;
        this.nodes = nodes;
        this.duties = duties;
    }

    @Activate
    void start() {
        looking.start();
        following.start();
    }

    private void pass() {
        try {
            look(nodes.get());
        } catch (CoordinationException e) {
            LOG.log(Level.DEBUG, "cannot elect or read the managers: {0}", e.getMessage());
        }
    }

    private Duration follow() {
        try {
            Coordination.View view = store.read(KEYS, Office.values().length);
            hold(view.keys());
            Watch watch = store.watch(KEYS, view.revision());
            while (!following.isClosed() && watch.next(POLL).isEmpty()) {
                reached = true;
            }
            return Duration.ZERO;
        } catch (CoordinationException e) {
            reached = false;
            return PERIOD;
        }
    }

    private void hold(Collection<KeyValue> keys) {
        Map<Office, Holder> next = new EnumMap<>(Office.class);
        for (Office office : Office.values()) {
            keys.stream()
                    .filter(key -> key.key().equals(office.key()))
                    .forEach(key -> next.put(office, Holder.of(key)));
        }
        holders = next;
        reached = true;
    }

    private void look(List<NodeReport> now) throws CoordinationException {
        standing = judge(now);
        if (group.here().filter(here -> here.status().leads()).isPresent()) {
            give(now);
        }
        for (var one : holders.entrySet()) {
            if (one.getValue().peer().equals(self)) {
                serve(one.getKey(), one.getValue(), now);
            }
        }
    }

    private void give(List<NodeReport> now) throws CoordinationException {
        List<String> members = group.members().stream().map(PeerId::toString).toList();
        List<String> able = now.stream()
                .filter(node -> node.alive() && members.contains(node.peer()))
                .map(NodeReport::peer)
                .toList();
        Map<Office, Holder> before = holders;
        Map<Office, String> peers = new EnumMap<>(Office.class);
        before.forEach((office, holder) -> peers.put(office, holder.peer()));
        for (var next : Office.give(peers, able).entrySet()) {
            Office office = next.getKey();
            if (!next.getValue().equals(peers.get(office))) {
                long modified = before.containsKey(office) ? before.get(office).modified() : 0;
                store.compareAndSet(office.key(), modified, next.getValue().getBytes(UTF_8));
            }
        }
    }

    private void serve(Office office, Holder own, List<NodeReport> now) throws CoordinationException {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        String says = duties.get(office).look(now, millis);
        says = says.substring(0, Math.min(says.length(), Duty.MAX_SAID));
        Long before = said.get(office);
        if (!says.equals(own.says()) && (before == null || millis - before >= SAID_MILLIS)) {
            said.put(office, millis);
            store.compareAndSet(office.key(), own.modified(), (self + "\n" + says).getBytes(UTF_8));
        }
    }

    private Standing judge(List<NodeReport> now) {
        Map<Office, Holder> all = holders;
        Holder first = all.get(Office.NETWORK);
        if (first == null) {
            return new Standing(State.SOUGHT, group.why().isEmpty() ? "no manager is elected yet" : group.why());
        }
        boolean alive =
                now.stream().anyMatch(node -> node.alive() && node.peer().equals(first.peer()));
        if (alive && reached) {
            return new Standing(State.HEARD, "%s manages the network".formatted(name(first.peer(), now)));
        }
        State state = standing.state() == State.SOUGHT ? State.SOUGHT : State.LOST;
        return new Standing(
                state,
                alive ? "the primary spore is unreachable" : "%s is unreachable".formatted(name(first.peer(), now)));
    }

    private static String name(String peer, List<NodeReport> now) {
        return now.stream()
                .filter(node -> node.peer().equals(peer))
                .map(NodeReport::name)
                .findFirst()
                .orElse(peer);
    }

    Map<Office, Holder> holders() {
        return holders;
    }

    @Override
    public Standing standing() {
        return standing;
    }

    /// Without a manager that is heard, nodes go by what they know themselves.
    @Override
    public Optional<String> objection(String component) {
        Holder holder = holders.get(Office.UPDATES);
        return Optional.ofNullable(holder)
                .map(Holder::says)
                .filter(says -> standing.state() == State.HEARD && !says.isEmpty() && !says.equals(UpdatePause.GO));
    }

    @Deactivate
    void stop() throws InterruptedException {
        looking.cancel();
        following.cancel();
        looking.join();
        following.join();
    }
}
