package network.mycelium.ipfs.provider;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.state.DrainParticipant;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberHoldings;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.replication.Consistency;
import network.mycelium.ipfs.replication.Explanation;
import network.mycelium.ipfs.replication.PinStatus;
import network.mycelium.ipfs.replication.Replication;
import network.mycelium.ipfs.replication.Replication.Settings;
import network.mycelium.ipfs.replication.members.NetworkClusterView;
import network.mycelium.ipfs.replication.placement.Layout;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.ipfs.replication.placement.Strategy;
import network.mycelium.ipfs.replication.placement.Threat;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.storage.Log;
import network.mycelium.storage.Stores;
import network.mycelium.support.host.HostProbe;
import network.mycelium.trust.Trust;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Has other members keep what is pinned here, and keeps theirs: there while this node belongs to a network. Safe from
/// any thread.
@Component(
        service = {Replicas.class, ContentCopies.class, DrainParticipant.class, MemberHoldings.class},
        immediate = true,
        property = "mycelium.network=optional",
        configurationPid = ReplicationConfig.PID)
@Designate(ocd = ReplicationConfig.class)
public final class NetworkReplicas implements Replicas, ContentCopies, DrainParticipant, MemberHoldings {
    private static final String LIST = "replicas";
    /// In place of a node's name.
    private static final String NETWORK = "(network)";

    private static final Duration TICK = Duration.ofSeconds(30);

    private static final long LOOK_MILLIS = 50;

    private final PeerId self;
    private final Stores stores;
    private final NetworkIdentity identity;
    private final Statements statements;
    private final Replication replication;
    private final AutoCloseable pins;

    // Where it is not loaded, a member's access counts.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Trust trust;

    @Activate
    public NetworkReplicas(
            ReplicationConfig config,
            @Reference IpfsNode node,
            @Reference Host host,
            @Reference Envelopes envelopes,
            @Reference Stores stores,
            @Reference NetworkIdentity identity,
            @Reference Presence presence,
            @Reference Statements statements) {
        this.self = host.id();
        this.stores = stores;
        this.identity = identity;
        this.statements = statements;
        Settings settings = settings(config, node.blocks().quota());
        this.replication = new Replication(
                host,
                envelopes,
                stores.log(LIST, new Log.Options(64 << 20)),
                node.store(),
                node.exchange(),
                new NetworkClusterView(host.id(), identity, presence, statements, () -> Optional.ofNullable(trust)),
                settings);
        this.pins = node.listen(replication::pinned);
    }

    static Settings settings(ReplicationConfig config, long quota) {
        Strategy strategy = named(Strategy.class, config.strategy());
        return new Settings(
                quota / 100 * Math.clamp(config.percent(), 0, 100),
                strategy,
                config.layout().isBlank() ? strategy.layout() : named(Layout.class, config.layout()),
                named(Threat.class, config.threat()),
                TICK,
                HostProbe::load,
                config.storage_class().equals("off")
                        ? Optional.empty()
                        : Optional.of(StorageClass.parse(config.storage_class())));
    }

    /// @throws IllegalArgumentException if there is none; the message names those that there are
    private static <E extends Enum<E>> E named(Class<E> kind, String name) {
        try {
            return Enum.valueOf(kind, name.strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "There is no %s %s; there are %s"
                            .formatted(
                                    kind.getSimpleName().toLowerCase(Locale.ROOT),
                                    name,
                                    List.of(kind.getEnumConstants())),
                    e);
        }
    }

    @Activate
    public void activate() {
        replication.start();
    }

    @Override
    public List<Replica> of(Cid root) {
        Explanation known = replication.why(root);
        List<Replica> all = new ArrayList<>(known.places().stream()
                .map(place -> new Replica(name(place.peer()), place.state().text(), place.why()))
                .toList());
        if (known.pin().isPresent()) {
            Pinned pin = pinned(known.pin().get(), this::name);
            all.add(new Replica(
                    NETWORK,
                    pin.state().text(),
                    "%s; class %s, pinned by %s"
                            .formatted(pin.reason(), pin.storage(), String.join(", ", pin.owners()))));
        } else if (!all.isEmpty()) {
            all.add(new Replica(NETWORK, "unpinned", "no member pins it for the network"));
        }
        if (!known.rule().equals(PlacementRule.NONE)) {
            all.add(new Replica(NETWORK, "decided", text(known.rule())));
        }
        // Voters read the content of the proposal here.
        statements.proposals().stream()
                .filter(said ->
                        said.kind().equals(PlacementRule.KIND) && said.key().equals(root.toString()))
                .forEach(said -> all.add(new Replica(NETWORK, "proposed", text(PlacementRule.parse(said.body())))));
        return all;
    }

    private String text(PlacementRule rule) {
        String on = rule.on().isEmpty() ? "" : "on " + names(rule.on()) + (rule.only() ? " alone" : "");
        String off = rule.off().isEmpty() || rule.only() ? "" : "not on " + names(rule.off());
        String where = Stream.of(on, off).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
        String all = where.isEmpty() ? rule.only() ? "nowhere" : "as usual" : where;
        return rule.reason().isEmpty() ? all : all + ": " + rule.reason();
    }

    private String names(List<PeerId> peers) {
        return peers.stream().map(this::name).collect(Collectors.joining(", "));
    }

    private String name(PeerId peer) {
        return identity.member(peer).map(Member::name).orElseGet(peer::toString);
    }

    @Override
    public Overview overview() {
        var all = replication.overview();
        return new Overview(all.roots(), all.missing());
    }

    @Override
    public List<Pinned> pins() {
        return pinned(replication.pins().stream());
    }

    @Override
    public List<Pinned> pinsOf(String member) {
        List<PeerId> keys = keys(member);
        return pinned(replication.pins().stream().filter(pin -> !Collections.disjoint(pin.owners(), keys)));
    }

    /// A name can pass to a new member after a revocation, so it must be unique among all.
    private List<PeerId> keys(String member) {
        List<Member> found = identity.memberStatuses().stream()
                .map(MemberStatus::member)
                .filter(one -> one.name().equals(member)
                        || one.keys().anyMatch(key -> key.toString().equals(member)))
                .toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    "%d members, revoked ones included, are called %s. Give the peer id from `network members`."
                            .formatted(found.size(), member));
        }
        return found.getFirst().keys().toList();
    }

    @Override
    public Optional<Pinned> pin(Cid root) {
        return replication.why(root).pin().map(pin -> pinned(pin, this::name));
    }

    private List<Pinned> pinned(Stream<PinStatus> pins) {
        Map<PeerId, String> names = new HashMap<>();
        return pins.map(pin -> pinned(pin, peer -> names.computeIfAbsent(peer, this::name)))
                .toList();
    }

    private Pinned pinned(PinStatus pin, Function<PeerId, String> name) {
        return new Pinned(
                pin.root(),
                pin.storage().text(),
                pin.bytes(),
                pin.owners().stream()
                        .map(owner -> owner(owner, pin, name))
                        .distinct()
                        .toList(),
                pin.holders().stream().map(name).toList(),
                pin.wanted(),
                pin.state(),
                pin.reason());
    }

    private String owner(PeerId owner, PinStatus pin, Function<PeerId, String> name) {
        return owner(
                name.apply(owner),
                identity.member(owner).filter(Member::revoked).isPresent(),
                pin.holders());
    }

    /// The nodes that store the content of a revoked member inherit its pin.
    static String owner(String name, boolean revoked, List<PeerId> holders) {
        if (!revoked) {
            return name;
        }
        return holders.isEmpty() ? name + " (revoked)" : "the heirs of " + name;
    }

    @Override
    public boolean isBeingReplicated(Pinned pin) {
        return pin.state() == PinStatus.State.DEGRADED
                && replication.isNew(pin.root(), pin.bytes())
                && replication.why(pin.root()).places().stream()
                        .noneMatch(place -> place.state() == Explanation.State.UNREACHABLE);
    }

    @Override
    public boolean isSettled() {
        return replication.isSettled();
    }

    @Override
    public Optional<String> shortfall(Cid root) {
        return replication.why(root).pin().flatMap(PinStatus::limit);
    }

    @Override
    public boolean unpin(Cid root) throws IOException {
        return replication.unpin(root);
    }

    @Override
    public void unpinAll(Cid root) throws IOException {
        replication.unpinAll(root);
    }

    @Override
    public void unpinRevoked(String member) throws IOException {
        replication.unpinRevoked(keys(member));
    }

    @Override
    public void keep(Cid root, String storage, boolean confirmed, Duration patience) throws IOException {
        replication.keep(
                root, StorageClass.parse(storage), confirmed ? Consistency.STRONG : Consistency.SESSION, patience);
    }

    @Override
    public Whereabouts find(Cid root) {
        Explanation known = replication.why(root);
        return new Whereabouts(
                known.pin().map(PinStatus::bytes).orElse(0L),
                known.places().stream()
                        .filter(Explanation.Place::there)
                        .map(Explanation.Place::peer)
                        .toList());
    }

    @Override
    public void await(Cid root, Duration patience) throws IOException {
        long until = System.nanoTime() + patience.toNanos();
        try {
            while (find(root).holders().stream().allMatch(self::equals)) {
                if (replication.overview().members() < 2) {
                    throw new IOException("No other member can store it");
                }
                if (System.nanoTime() - until >= 0) {
                    throw new IOException("No other member has %s after %d s".formatted(root, patience.toSeconds()));
                }
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while others fetched " + root, e);
        }
    }

    @Override
    public List<Remaining> remaining() {
        return replication.isStarting()
                ? List.of(new Remaining("ipfs", false, "is syncing its list of pins"))
                : SoleReplicas.of(self, replication.pins()).remaining();
    }

    @Override
    public List<String> heldBy(PeerId member) {
        return SoleReplicas.of(member, replication.pins()).lines();
    }

    @Deactivate
    public void deactivate() throws Exception {
        pins.close();
        replication.close();
        stores.close(LIST);
    }
}
