package network.mycelium.component.director.member;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.PeerId;

/// Sees who is there and what they say. Thread-safe.
public final class ObservedState {
    private final PeerId self;
    private final NetworkIdentity identity;
    private final Presence presence;
    private final NetworkRoles roles;
    private final Supplier<Optional<Instant>> ownMaintenance;
    /// Members say the same most of the time.
    private final Map<PeerId, Read> reports = new ConcurrentHashMap<>();

    private record Read(byte[] report, NodeState state) {}

    /// @param ownMaintenance until when this node is in maintenance: what it told last may be a second old
    public ObservedState(
            PeerId self,
            NetworkIdentity identity,
            Presence presence,
            NetworkRoles roles,
            Supplier<Optional<Instant>> ownMaintenance) {
        this.self = self;
        this.identity = identity;
        this.presence = presence;
        this.roles = roles;
        this.ownMaintenance = ownMaintenance;
    }

    public static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    public List<LiveMember> heard() {
        long now = nowMillis();
        Map<Presence.Present, NodeState> states = new LinkedHashMap<>();
        presence.present().forEach(present -> states.put(present, state(present)));
        reports.keySet()
                .retainAll(states.keySet().stream().map(Presence.Present::peer).collect(Collectors.toSet()));
        Map<PeerId, Set<String>> told = new HashMap<>();
        states.forEach((present, state) -> told.put(present.peer(), state.roles()));
        NetworkRoles.View view = roles.view(told);
        List<LiveMember> all = new ArrayList<>();
        states.forEach((present, state) -> identity.member(present.peer()).ifPresent(member -> {
            long at = now - present.silence().toMillis();
            all.add(new LiveMember(member, state, view.of(member), isMaintained(member, state), at));
        }));
        return all;
    }

    /// See [Presence#delay].
    public long delayMillis(LiveMember one) {
        return presence.delay(one.member().peer()).toMillis();
    }

    /// The longest [Presence#delay] of a member that is alive, this node included.
    public Duration delay() {
        return presence.present().stream()
                .map(one -> presence.delay(one.peer()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private NodeState state(Presence.Present present) {
        return reports.compute(
                        present.peer(),
                        (peer, before) -> before != null && Arrays.equals(before.report, present.report())
                                ? before
                                : new Read(present.report(), parse(present)))
                .state;
    }

    /// This node knows its own architecture before its first report.
    private NodeState parse(Presence.Present present) {
        NodeState state = NodeState.parse(present.report());
        return present.peer().equals(self) && present.report().length == 0
                ? state.with(new HostPlatform().addTo(state.status()))
                : state;
    }

    private boolean isMaintained(Member member, NodeState state) {
        Optional<Instant> until = member.peer().equals(self) ? ownMaintenance.get() : state.maintenance();
        return until.filter(end -> end.isAfter(Instant.now())).isPresent();
    }

    /// The present peer IDs of members.
    public static Set<String> peers(Collection<Member> members) {
        return members.stream().map(member -> member.peer().toString()).collect(Collectors.toSet());
    }

    /// Who belongs to the network, by each peer id that they have and had.
    public Map<String, Member> members() {
        Map<String, Member> all = new HashMap<>();
        identity.members().stream()
                .filter(member -> !member.revoked())
                .forEach(member -> member.keys().forEach(key -> all.put(key.toString(), member)));
        return all;
    }

    /// All members, in the order of their names.
    public List<NodeReport> nodes() {
        Map<String, LiveMember> heard = new HashMap<>();
        heard().forEach(one -> heard.put(one.peer(), one));
        List<NodeReport> all = new ArrayList<>();
        for (Member member : new HashSet<>(members().values())) {
            String peer = member.peer().toString();
            LiveMember one = heard.getOrDefault(peer, new LiveMember(member, NodeState.UNKNOWN, Set.of(), false, 0));
            all.add(new NodeReport(
                    peer,
                    member.name(),
                    heard.containsKey(peer),
                    one.state().maintenance(),
                    one.roles(),
                    one.state().untaken(),
                    one.state().running(),
                    one.state().leftOut(),
                    one.state().status()));
        }
        all.sort(Comparator.comparing(NodeReport::name).thenComparing(NodeReport::peer));
        return all;
    }

    public NetworkView view(List<LiveMember> living, Map<String, Member> members, boolean settled) {
        Map<String, LiveMember> byPeer = new HashMap<>();
        living.forEach(one -> byPeer.put(one.peer(), one));
        return new NetworkView(
                nowMillis(),
                settled,
                self.toString(),
                byPeer,
                (int) members.values().stream().map(Member::peer).distinct().count(),
                peer -> Optional.ofNullable(members.get(peer))
                        .map(member -> member.peer().toString()),
                peer -> Optional.ofNullable(members.get(peer)).map(Member::name).orElse(peer));
    }
}
