package network.mycelium.component.director.rollout;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.statement.Versions;

/// Decides which nodes change next in a rollout. Each node computes this from the members' reports. A wave starts when
/// the earlier ones have been healthy for the window. If too many nodes fail, all roll back until there is a newer
/// directive. If too many become unreachable in their window, all roll back until those return, so the rollout resumes
/// after a partition. The caller supplies the time. Not thread-safe, except for [#waves].
public final class Rollouts {
    private static final Logger LOG = System.getLogger(Rollouts.class.getName());
    private static final String UNSETTLED = "this node has not reached a member since it started";

    /// The component for which a node downloads for minutes, and then starts another process.
    static final String DISTRIBUTION = "distribution";

    /// Where a node keeps what it must remember; on the disk when it returns.
    public interface Keeper {
        void keep(Collection<RolloutState> all) throws IOException;
    }

    /// @param directive what to run now: the directive's versions, or those before
    /// @param course why not the directive's versions, or empty
    public record Decision(Directive directive, String course) {
        /// Whether the node has only just started: it may already run the new version, and must not go back yet.
        public boolean isProvisional() {
            return course.equals(UNSETTLED);
        }
    }

    private final Keeper keeper;
    private final long boot;
    private final Supplier<Optional<String>> trouble;
    private final Function<String, Optional<String>> gate;
    private final boolean moving;
    /// By component.
    private final Map<String, RolloutState> states = new TreeMap<>();
    private final Map<String, RolloutProgress> progresses = new HashMap<>();
    private Map<String, String> starting = Map.of();
    /// As they were at the last look.
    private final Map<Directive, List<List<String>>> waves = new ConcurrentHashMap<>();

    /// @param kept what was kept before this node started
    /// @param boot which start of the node this is: another number for each
    /// @param trouble what is wrong with this node as a whole, if anything is
    public Rollouts(Collection<RolloutState> kept, Keeper keeper, long boot, Supplier<Optional<String>> trouble) {
        this(kept, keeper, boot, trouble, component -> Optional.empty());
    }

    /// @param gate why a component may not change its version on this node now, if so; asked until it has
    public Rollouts(
            Collection<RolloutState> kept,
            Keeper keeper,
            long boot,
            Supplier<Optional<String>> trouble,
            Function<String, Optional<String>> gate) {
        this(kept, keeper, boot, trouble, gate, false);
    }

    private Rollouts(
            Collection<RolloutState> kept,
            Keeper keeper,
            long boot,
            Supplier<Optional<String>> trouble,
            Function<String, Optional<String>> gate,
            boolean moving) {
        this.keeper = keeper;
        this.boot = boot;
        this.trouble = trouble;
        this.gate = gate;
        this.moving = moving;
        kept.forEach(state -> states.put(state.component(), state.resumed(boot)));
        if (!states.isEmpty()) {
            keepOrWarn();
        }
    }

    /// Of instances, which run elsewhere when their node ends. That it ended is not the fault of what it was just set
    /// to: so all its starts are as one.
    public static Rollouts ofInstances(Collection<RolloutState> kept, Keeper keeper) {
        return new Rollouts(kept, keeper, 0, Optional::empty, instance -> Optional.empty(), true);
    }

    /// Forgets all others.
    public void follow(Collection<Directive> all) {
        Set<String> rolledOut = new HashSet<>();
        all.stream().filter(d -> d.rollout().isPresent()).forEach(d -> rolledOut.add(d.component()));
        progresses.keySet().retainAll(rolledOut);
        waves.keySet().retainAll(all);
        if (states.keySet().retainAll(rolledOut)) {
            keepOrWarn();
        }
    }

    /// @param versions of the components that are loaded on this node and not ready yet, by name
    public void starting(Map<String, String> versions) {
        starting = versions;
    }

    /// A node that has had its turn does not go back because the version starts again, as after a reboot.
    private boolean startsAgain(Directive directive, RolloutState state) {
        String version = starting.get(directive.component());
        return state.starts() == 0
                && version != null
                && !directive.component().equals(DISTRIBUTION)
                && Versions.parse(directive.versions()).includes(version);
    }

    /// This node tried, and failed.
    public void reject(Directive directive, String why) {
        RolloutState state = state(directive);
        if (state.rejected().isEmpty()) {
            put(state.rejects(why));
            LOG.log(Level.WARNING, "{0} is rejected here: {1}", directive.spec(), why);
        }
    }

    private RolloutState state(Directive directive) {
        RolloutState known = states.get(directive.component());
        if (known == null || !known.versions().equals(directive.versions())) {
            return RolloutState.of(directive);
        }
        // DesiredState again, to pause it or to try once more: what is on trial still is.
        return known.sequence() == directive.sequence() ? known : known.saidAgain(directive);
    }

    /// What this node should run now of a directive that is placed on it.
    ///
    /// @param placed peer ids of the living on which it should run
    public Decision now(Directive directive, Set<String> placed, NetworkView view) {
        if (directive.rollout().isEmpty()) {
            return new Decision(directive, "");
        }
        Rollout rollout = directive.rollout().get();
        Directive back = directive.at(rollout.from());
        RolloutProgress progress = look(directive, rollout, placed, view);
        RolloutState state = state(directive);
        if (!state.rejected().isEmpty()) {
            return new Decision(back, "rejected: " + state.rejected());
        }
        if (state.halted().isEmpty() && progress.isRejected(view)) {
            state = state.halts(progress.failures(view));
            put(state);
        }
        if (!state.halted().isEmpty()) {
            return new Decision(back, "halted: " + state.halted());
        }
        if (directive.component().equals(DISTRIBUTION) && (state.starts() > 0 || progress.runsNew(view))) {
            // A node that has begun does not restart because another is unreachable, nor wait for its turn again.
            if (state.starts() == 1 && !progress.runsNew(view)) {
                // Asking keeps its turn at the gates until it restarts.
                objection(directive);
            }
            return stay(directive, back, state, progress, view);
        }
        if (progress.failed() + progress.vanished() > rollout.failures()) {
            endTrial(state);
            return new Decision(back, "stopped: " + progress.failures(view));
        }
        return progress.runsNew(view) || startsAgain(directive, state)
                ? stay(directive, back, state, progress, view)
                : go(directive, back, state, progress, view);
    }

    private RolloutProgress look(Directive directive, Rollout rollout, Set<String> placed, NetworkView view) {
        RolloutProgress progress = progresses.computeIfAbsent(directive.component(), c -> new RolloutProgress(moving));
        progress.follow(directive, rollout);
        progress.look(view, placed);
        waves.put(directive, progress.waves());
        return progress;
    }

    /// The peer ids of each wave; as signed, if this node has not evaluated the rollout. Thread-safe.
    public List<List<String>> waves(Directive directive) {
        return directive
                .rollout()
                .map(rollout -> waves.getOrDefault(directive, Waves.of(rollout, rollout.order())))
                .orElse(List.of());
    }

    /// Whether time alone can advance a rollout.
    public boolean isUnderWay() {
        return progresses.values().stream().anyMatch(RolloutProgress::isUnderWay)
                || states.values().stream().anyMatch(state -> state.starts() > 0);
    }

    /// Sees how a rollout goes that does not concern this node now, and may later.
    public void watch(Directive directive, Set<String> placed, NetworkView view) {
        directive.rollout().ifPresent(rollout -> look(directive, rollout, placed, view));
    }

    /// Whether this node has taken what a directive rolls out, and its window is not over: what fails then goes back.
    public boolean isOnTrial(Directive directive) {
        RolloutState state = states.get(directive.component());
        return directive.rollout().isPresent()
                && state != null
                && state.versions().equals(directive.versions())
                && state.starts() > 0;
    }

    private Decision stay(
            Directive directive, Directive back, RolloutState state, RolloutProgress progress, NetworkView view) {
        if (progress.isThrough(view.self())) {
            endTrial(state);
        }
        Optional<String> why = progress.isUnderWay() ? trouble.get() : Optional.empty();
        why.ifPresent(problem -> reject(directive, problem));
        return why.map(problem -> new Decision(back, "rejected: " + problem)).orElse(new Decision(directive, ""));
    }

    private Decision go(
            Directive directive, Directive back, RolloutState state, RolloutProgress progress, NetworkView view) {
        if (!view.settled()) {
            return new Decision(back, UNSETTLED);
        }
        if (directive.rollout().orElseThrow().paused()) {
            return new Decision(back, "paused");
        }
        if (!progress.isTurnOf(view.self())) {
            endTrial(state);
            return new Decision(back, progress.waitsFor(view, view.self()));
        }
        // Asked until the version runs, for who is not asked loses its turn; on trial, no answer stops it any more.
        Optional<String> objection = objection(directive);
        if (state.starts() == 0) {
            if (objection.isPresent()) {
                return new Decision(back, "not now: " + objection.get());
            }
            RolloutState begun = state.begins(boot);
            RolloutState before = states.put(begun.component(), begun);
            try {
                keeper.keep(states.values());
            } catch (IOException e) {
                restore(begun.component(), before);
                return new Decision(back, "this node cannot store that it tries the version: " + e.getMessage());
            }
        }
        return new Decision(directive, "");
    }

    /// For the gates, a new distribution is a restart like that for a new core.
    private Optional<String> objection(Directive directive) {
        return gate.apply(directive.component().equals(DISTRIBUTION) ? "core" : directive.component());
    }

    private void endTrial(RolloutState state) {
        if (state.starts() > 0) {
            put(state.over());
        }
    }

    private void restore(String component, RolloutState before) {
        if (before == null) {
            states.remove(component);
        } else {
            states.put(component, before);
        }
    }

    private void put(RolloutState state) {
        if (!state.equals(states.put(state.component(), state))) {
            keepOrWarn();
        }
    }

    private void keepOrWarn() {
        try {
            keeper.keep(states.values());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the state of rollouts was not stored: " + e.getMessage(), e);
        }
    }

    /// What this node tells the others of its own experience.
    public List<Running> report() {
        List<Running> all = new ArrayList<>();
        for (RolloutState state : states.values()) {
            String number = Long.toString(state.sequence());
            if (!state.rejected().isEmpty()) {
                all.add(new Running(state.component(), number, NodeState.REJECTED, state.rejected()));
            }
            if (!state.halted().isEmpty()) {
                all.add(new Running(state.component(), number, NodeState.HALTED, state.halted()));
            }
        }
        return all;
    }

    /// The node ends in good order: not by the fault of what it tries.
    public void close() {
        if (states.values().stream().anyMatch(state -> state.starts() > 0)) {
            states.replaceAll((component, state) -> state.ends());
            keepOrWarn();
        }
    }
}
