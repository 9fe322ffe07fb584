package network.mycelium.component.director.instance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.component.Architectures;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Resources;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Director.Candidate;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Ordinals;
import network.mycelium.component.director.member.GrantSelector;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Placement;
import network.mycelium.component.director.member.PolicyReport;
import network.mycelium.component.director.state.StateView;
import network.mycelium.node.resources.NodeSelector;

/// Why a directive places something on some members and not on others.
public final class Explanation {
    private static final int NAMED = 10;

    private final Directive directive;
    private final InstancePlacement instances;
    private final Map<String, LiveMember> living = new HashMap<>();
    private final List<String> placed;

    /// @param given all directives of instances; this one counts in place of that with the same key
    /// @param living who counts as living
    public static Explanation of(Directive directive, Collection<Directive> given, Collection<LiveMember> living) {
        return of(directive, given, living, StateView.EMPTY);
    }

    /// The same, given where the data of instances is.
    public static Explanation of(
            Directive directive, Collection<Directive> given, Collection<LiveMember> living, StateView state) {
        List<Directive> all = new ArrayList<>(given);
        all.removeIf(one ->
                Ordinals.signedKey(one).equals(directive.key()) || one.key().equals(directive.key()));
        if (!directive.instance().isEmpty()) {
            all.add(directive);
        }
        return new Explanation(directive, new InstancePlacement(all, living, state), living);
    }

    /// Why an instance would run nowhere, member by member; empty if it runs somewhere or is to run nowhere.
    public List<String> objections() {
        if (!placed.isEmpty() || directive.count() == 0) {
            return instances.separation(directive.key()).stream().toList();
        }
        // It waits for the node with its data anyway, and may be changed meanwhile.
        if (Ordinals.expand(directive).stream()
                .flatMap(one -> instances.pin(one.key()).stream())
                .flatMap(pin -> pin.bindings().stream())
                .anyMatch(binding -> !living.containsKey(binding.owner()))) {
            return List.of();
        }
        return living.values().stream()
                .sorted(Comparator.comparing(one -> one.member().name()))
                .limit(NAMED)
                .map(one -> "%s %s.".formatted(one.member().name(), why(one.peer())))
                .toList();
    }

    private Explanation(Directive directive, InstancePlacement instances, Collection<LiveMember> living) {
        this.directive = directive;
        this.instances = instances;
        living.forEach(one -> this.living.put(one.peer(), one));
        this.placed =
                directive.instance().isEmpty() ? Placement.among(directive, living) : instances.of(directive.key());
    }

    /// Peer ids of the members that are chosen.
    public List<String> placed() {
        return placed;
    }

    /// How many replicas each chosen member runs, by peer id.
    public Map<String, Integer> replicas() {
        return directive.instance().isEmpty() ? onePerNode(placed) : instances.replicas(directive.key());
    }

    /// One replica for each peer, in their order.
    public static Map<String, Integer> onePerNode(List<String> peers) {
        Map<String, Integer> replicas = new LinkedHashMap<>();
        peers.forEach(peer -> replicas.put(peer, 1));
        return replicas;
    }

    public InstancePlacement instances() {
        return instances;
    }

    /// Member by member.
    public List<Candidate> of(List<NodeReport> nodes) {
        return nodes.stream()
                .map(node -> new Candidate(node.peer(), node.name(), placed.contains(node.peer()), why(node.peer())))
                .toList();
    }

    private String why(String peer) {
        LiveMember one = living.get(peer);
        if (one == null) {
            return "is unreachable";
        }
        if (!directive.instance().isEmpty() && placed.contains(peer)) {
            return instances.why(directive.key(), peer);
        }
        if (!directive.instance().isEmpty() || !Placement.mayRun(directive, one)) {
            return why(directive, one, instances);
        }
        return placed.contains(peer) ? "" : "%d of %d wanted run elsewhere".formatted(placed.size(), directive.count());
    }

    /// Why a member is not among the places of a directive.
    static String why(Directive directive, LiveMember one, InstancePlacement instances) {
        if (one.member().isGuest()) {
            return "is a guest";
        }
        if (!LiveMember.takesPart(one.member())) {
            return "has %s access, and standard is needed"
                    .formatted(one.member().access().name().toLowerCase(java.util.Locale.ROOT));
        }
        if (!one.accepts(directive.component())) {
            return PolicyReport.refusal(directive.component());
        }
        if (!GrantSelector.selects(directive, one.state().offer())) {
            return "does not provide the grant %s to its signer"
                    .formatted(GrantSelector.grant(directive).orElseThrow());
        }
        if (!one.hasArchitecture(directive)) {
            return "needs the architecture %s, and %s"
                    .formatted(
                            String.join(" or ", Architectures.required(directive.selector())),
                            one.architecture()
                                    .map(name -> "has " + name)
                                    .orElse("runs an older version that reports none"));
        }
        String unselected = unselected(one, directive.selector());
        if (!unselected.isEmpty()) {
            return unselected;
        }
        if (!Placement.mayRun(directive, one)) {
            return "is in maintenance";
        }
        return instances.why(directive.key(), one.peer());
    }

    private static String unselected(LiveMember one, Selector selector) {
        NodeSelector nodes = selector.nodes();
        if (!nodes.acceptsRoles(one.roles())) {
            return "needs the role %s, and has %s"
                    .formatted(
                            String.join(" or ", selector.roles()), one.roles().isEmpty() ? "none" : joined(one));
        }
        Optional<String> missing = nodes.missingLabel(one.member().labels());
        if (missing.isPresent()) {
            String key = missing.get();
            String value = one.member().labels().get(key);
            return "needs %s=%s, and has %s"
                    .formatted(key, nodes.labels().get(key), value == null ? "no " + key : key + "=" + value);
        }
        Resources has = one.state().resources();
        Resources least = selector.least();
        return has.areAtLeast(least)
                ? ""
                : "needs a host with %d MiB and %d CPUs, and has %d MiB and %d CPUs"
                        .formatted(least.memoryMiB(), least.processors(), has.memoryMiB(), has.processors());
    }

    private static String joined(LiveMember one) {
        return one.roles().stream().sorted().collect(Collectors.joining(", "));
    }
}
