package network.mycelium.component.director.instance;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Running;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.FailureDetector;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.rollout.RolloutStateFile;
import network.mycelium.component.director.rollout.Rollouts;
import network.mycelium.component.director.state.Homes;
import network.mycelium.component.director.state.NodeLedger;
import network.mycelium.component.director.statement.DesiredState;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.component.state.DrainParticipant.Remaining;

/// This node's part in what is directed of instances, and what it tells of them. One thread at a time looks; questions
/// about places may come from any.
public final class InstanceDirection {
    /// An instance is missed sooner than a component that runs on many nodes; shorter silences move nothing.
    private static final Duration FAILOVER = Duration.ofSeconds(3);

    private final DirectedInstances components;
    private final Supplier<? extends Collection<InstanceHealth>> healths;
    private final Rollouts rollouts;
    private final LocalInstances local;
    private final InstanceReports reports;
    private final FailureDetector detector;
    private final NodeLedger ledger;
    private final Drain drain;
    private volatile List<Directive> directives = List.of();
    /// Null before the first look.
    private volatile NetworkView network;
    private volatile Optional<List<Remaining>> undrained = Optional.empty();
    private volatile List<LiveMember> living = List.of();

    /// @param state the directory of this node's state
    /// @param failover milliseconds of silence after which components run elsewhere; instances do by then
    /// @param delay see [FailureDetector]
    public InstanceDirection(
            Path state,
            DirectedInstances components,
            Supplier<? extends Collection<InstanceHealth>> healths,
            NodeLedger ledger,
            LongSupplier failover,
            ToLongFunction<LiveMember> delay) {
        this.ledger = ledger;
        this.drain = new Drain(ledger.ownership());
        this.components = components;
        this.healths = healths;
        var trials = new RolloutStateFile(state.resolve("instance-rollouts"));
        this.rollouts = Rollouts.ofInstances(trials.read(), trials);
        this.local = new LocalInstances(rollouts, InstantSource.system(), ledger::view);
        this.reports = new InstanceReports(System::nanoTime);
        this.detector = new FailureDetector(() -> Math.min(FAILOVER.toMillis(), failover.getAsLong()), delay);
    }

    /// @param heard those who are heard now
    /// @param members peer ids of all who belong to the network
    /// @return those who count as living when instances are placed
    public List<LiveMember> living(long nowMillis, List<LiveMember> heard, Set<String> members) {
        living = List.copyOf(detector.look(nowMillis, heard, members));
        return living;
    }

    /// @param all directives of components and instances, as [StateView#effective] gives them
    /// @param view with those who count as living
    /// @param fences keys whose fence this node has
    public LocalInstances.Part look(DesiredState.Directives all, NetworkView view, Set<String> fences) {
        List<Directive> given = all.ofInstances();
        directives = given;
        network = view;
        Set<String> here = held().stream().map(Terms::component).collect(Collectors.toCollection(HashSet::new));
        ledger.observe(given, view, here);
        rollouts.follow(given.stream()
                .filter(one -> one.rollout().isPresent())
                .map(Revisions::asVersions)
                .toList());
        LocalInstances.Part part =
                local.decide(given, DesiredState.unreadable(all), view, view.settled(), held(), fences);
        InstancePlacement placement = local.placement();
        ledger.evacuate(placement::destination, key -> placement.of(key).contains(view.self()));
        healths.get().forEach(one -> one.instances().keySet().forEach(name -> here.add(one.component() + "/" + name)));
        undrained = drain.look(all.given(), here, placement, view, ledger.view());
        return part;
    }

    /// The components that stay loaded here: they have instances, or data unless they are directed to run nowhere.
    public Set<String> busy(List<Directive> ofComponents) {
        Set<String> busy = ledger.storing();
        ofComponents.stream().filter(one -> one.count() == 0).forEach(one -> busy.remove(one.component()));
        busy.addAll(components.busy());
        return busy;
    }

    /// See [FailureDetector#heardAt].
    public void heardAt(long millis) {
        detector.heardAt(millis);
    }

    /// Whether only an event can change this node's part: it has no instance, and no timeout or rollout runs.
    public boolean isIdle(long nowMillis, List<LiveMember> heard) {
        return held().isEmpty() && !rollouts.isUnderWay() && detector.isSettled(nowMillis, heard);
    }

    /// What has yet to leave this node, which is in maintenance. From any thread.
    public List<Remaining> undrained() {
        return undrained.orElse(List.of(new Remaining("placement", false, "is being computed")));
    }

    /// Where a directive would be placed. From any thread.
    ///
    /// @param given all directives of instances
    /// @param members who counts as living when components are placed
    public Explanation explain(Directive directive, List<Directive> given, List<LiveMember> members) {
        Optional<Directive> before =
                given.stream().filter(one -> one.key().equals(directive.key())).findFirst();
        return directive.instance().isEmpty()
                ? Explanation.of(directive, given, members, ledger.view())
                : Explanation.of(Homes.carried(directive, before), given, living, ledger.view());
    }

    /// See [Director#shortfall]. From any thread.
    public List<String> shortfall(Directive directive) {
        NetworkView view = network;
        if (view == null || !view.settled() || directive.instance().isEmpty() || directive.count() <= 0) {
            return List.of();
        }
        InstancePlacement last = local.placement();
        InstancePlacement placement = last.knows(ledger.view().effective(directive))
                ? last
                : explain(directive, directives, living).instances();
        return new Shortfall(directive, placement, view, ledger.view()).reasons();
    }

    private List<Terms> held() {
        return components.held().stream()
                .filter(one -> DirectedInstances.isInstance(one.component()))
                .toList();
    }

    /// What this node tells of its instances. A rollout that brought one that does not work ends here.
    ///
    /// @param running components here
    public List<Running> report(List<Running> running) {
        Map<String, String> wanted = new HashMap<>();
        directives.forEach(one -> wanted.put(one.key(), Revisions.of(one.settings())));
        List<Running> all = reports.of(local.having(held()), wanted, healths.get(), running);
        for (Running one : all) {
            boolean isNew = one.version().equals(wanted.get(one.component()));
            if (isNew && (one.state().equals(NodeState.FAILED) || one.state().equals(NodeState.UNFIT))) {
                directives.stream()
                        .filter(directive -> directive.key().equals(one.component()))
                        .map(Revisions::asVersions)
                        .filter(rollouts::isOnTrial)
                        .forEach(directive -> rollouts.reject(directive, one.problem()));
            }
        }
        List<Running> told = new ArrayList<>(all);
        told.addAll(rollouts.report());
        return told;
    }

    /// How many replicas of an instance each member should run, if it is directed just so. From any thread.
    public Optional<Map<String, Integer>> placed(Directive directive) {
        InstancePlacement last = local.placement();
        return last.knows(ledger.view().effective(directive))
                ? Optional.of(last.replicas(directive.key()))
                : Optional.empty();
    }

    /// How the rollout of an instance goes that does not concern this node perhaps: who rejected it, or how many have
    /// changed; empty if all have. From any thread.
    public String course(Directive directive) {
        if (directive.rollout().isEmpty()) {
            return "";
        }
        if (directive.spread().layout() == ReplicaLayout.ORDINALS) {
            return placed(directive).isEmpty() ? "it has not begun" : "";
        }
        Directive versions = Revisions.asVersions(directive);
        Optional<String> rejected = living.stream()
                .flatMap(one -> one.says(versions, NodeState.REJECTED).stream()
                        .map(why -> "rejected by %s: %s".formatted(one.member().name(), why)))
                .findFirst();
        if (rejected.isPresent()) {
            return rejected.get();
        }
        // Reports come late, so nobody may be heard to run it yet. Those who are to run it have not changed then.
        Optional<Map<String, Integer>> placed = placed(directive);
        if (placed.isEmpty()) {
            return "it has not begun";
        }
        List<LiveMember> concerned = living.stream()
                .filter(one -> placed.get().containsKey(one.peer()) || one.runs(directive.key()))
                .toList();
        Versions wanted = Versions.parse(versions.versions());
        long changed = concerned.stream()
                .filter(one -> one.hasTried(directive.key(), wanted))
                .count();
        return changed == concerned.size() ? "" : "%d of %d have changed".formatted(changed, concerned.size());
    }

    /// In which waves an instance changes its settings. From any thread.
    public List<List<String>> waves(Directive directive) {
        return directive.spread().layout() == ReplicaLayout.ORDINALS
                ? List.of()
                : rollouts.waves(Revisions.asVersions(directive));
    }

    public void close() {
        rollouts.close();
    }
}
