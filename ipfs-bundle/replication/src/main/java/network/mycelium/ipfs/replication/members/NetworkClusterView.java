package network.mycelium.ipfs.replication.members;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Presence.State;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.trust.Trust;

/// The [ClusterView] of this node's network. Thread-safe.
///
/// A member is trusted as far as the component `trust` says, to the next tenth: classes are tenths apart, and one
/// restart of a node must not move all its replicas. Without that component its access counts: an operator 0.9,
/// standard access 0.7, limited 0.5, read-only 0.1. With it, this node trusts itself.
public final class NetworkClusterView implements ClusterView {
    private static final Logger LOG = System.getLogger(NetworkClusterView.class.getName());
    /// The label that says where a node is.
    static final String REGION = "region";

    private final PeerId self;
    private final NetworkIdentity identity;
    private final Presence presence;
    private final Supplier<Optional<Trust>> trust;
    private final Statements statements;
    private final AtomicLong changes = new AtomicLong();
    private volatile Rules rules = new Rules(-1, Map.of());

    /// @param changes how many there had been when this was read
    private record Rules(long changes, Map<Cid, PlacementRule> all) {}

    /// @param trust empty while the component is not loaded
    public NetworkClusterView(
            PeerId self,
            NetworkIdentity identity,
            Presence presence,
            Statements statements,
            Supplier<Optional<Trust>> trust) {
        this.self = self;
        this.identity = identity;
        this.presence = presence;
        this.statements = statements;
        this.trust = trust;
    }

    @Override
    public Map<PeerId, Neighbour> living() {
        Optional<Trust> scores = trust.get();
        Map<PeerId, Neighbour> living = new HashMap<>();
        for (Member member : identity.members()) {
            PeerId peer = member.peer();
            State state = peer.equals(self) ? State.ALIVE : presence.state(peer);
            if (!member.revoked() && (state == State.ALIVE || state == State.SUSPECTED)) {
                living.put(
                        peer,
                        new Neighbour(
                                peer,
                                trust(member, scores),
                                member.labels().getOrDefault(REGION, ""),
                                member.issuer(),
                                tier(member.roles())));
            }
        }
        living.putIfAbsent(self, new Neighbour(self, 1, "", self, 0));
        return living;
    }

    private double trust(Member member, Optional<Trust> scores) {
        if (member.peer().equals(self) && scores.isPresent()) {
            return 1;
        }
        return scores.map(known -> Math.round(known.of(member.peer()).score() * 10) / 10.0)
                .orElseGet(() -> byAccess(member.access()));
    }

    static double byAccess(Access access) {
        return switch (access) {
            case FULL -> 0.9;
            case STANDARD -> 0.7;
            case LIMITED -> 0.5;
            case READ_ONLY -> 0.1;
            case RESTRICTED -> 0;
        };
    }

    private static int tier(List<String> roles) {
        if (roles.contains("hypha")) {
            return 2;
        }
        return roles.contains("rhizomorph") ? 1 : 0;
    }

    @Override
    public Rights rights(PeerId peer) {
        return identity.member(peer).map(member -> rights(peer, member)).orElse(Rights.NONE);
    }

    private static Rights rights(PeerId key, Member member) {
        return new Rights(
                member.access(),
                !member.revoked()
                        && member.peer().equals(key)
                        && member.expires().isAfter(Instant.now()));
    }

    /// An unknown key has not departed: its pages may be from a network that this node has left.
    @Override
    public boolean hasDeparted(PeerId key) {
        return identity.member(key)
                .filter(member -> !rights(key, member).takesPart())
                .isPresent();
    }

    @Override
    public PeerId currentKey(PeerId key) {
        return identity.member(key).map(Member::peer).orElse(key);
    }

    @Override
    public boolean isRevoked(PeerId peer) {
        return identity.member(peer).filter(Member::revoked).isPresent();
    }

    @Override
    public PlacementRule rule(Cid root) {
        long now = changes.get();
        Rules known = rules;
        if (known.changes != now) {
            known = new Rules(now, read());
            rules = known;
        }
        return known.all.getOrDefault(root, PlacementRule.NONE);
    }

    private Map<Cid, PlacementRule> read() {
        Map<Cid, PlacementRule> all = new HashMap<>();
        for (Statement statement : statements.of(PlacementRule.KIND)) {
            try {
                PlacementRule rule = PlacementRule.parse(statement.body());
                all.put(
                        Cid.parse(statement.key()),
                        new PlacementRule(present(rule.on()), present(rule.off()), rule.only(), rule.reason()));
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, "The placement rule for {0} is invalid: {1}", statement.key(), e);
            }
        }
        return all;
    }

    /// Members may have other keys by now.
    private List<PeerId> present(List<PeerId> named) {
        return named.stream().map(this::currentKey).toList();
    }

    @Override
    public AutoCloseable listen(Runnable listener) {
        AutoCloseable members = presence.listen(listener);
        AutoCloseable decisions = statements.listen(statement -> {
            changes.incrementAndGet();
            if (statement.kind().equals(PlacementRule.KIND)) {
                listener.run();
            }
        });
        return () -> {
            members.close();
            decisions.close();
        };
    }
}
