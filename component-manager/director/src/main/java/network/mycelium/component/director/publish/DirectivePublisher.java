package network.mycelium.component.director.publish;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.ComponentException;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.instance.Explanation;
import network.mycelium.component.director.instance.InstancePlacement;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.ObservedState;
import network.mycelium.component.director.member.Placement;
import network.mycelium.component.director.rollout.Waves;
import network.mycelium.component.director.state.Homes;
import network.mycelium.component.director.state.StateView;
import network.mycelium.component.director.statement.DesiredState;
import network.mycelium.component.director.statement.DirectedSettings;
import network.mycelium.component.director.statement.DirectiveCodec;
import network.mycelium.component.director.statement.Signing;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.repository.RepositoryIndex;

/// Gives directives in this node's name, and takes them back: what makes no sense, or does nothing now, is refused
/// before it is signed. Thread-safe.
public final class DirectivePublisher {
    private static final Logger LOG = System.getLogger(DirectivePublisher.class.getName());
    /// How often it is looked again.
    private static final Duration GATHER = Duration.ofMillis(250);
    /// How often it is looked whether another operator spoke in the same moment.
    private static final Duration LOOK = Duration.ofMillis(10);
    /// How long a directive that selects nobody, or versions that no index lists, waits for news before it is
    /// refused.
    private static final Duration NEWS = Duration.ofSeconds(3);
    /// On a slow network, that wait grows by this many measured delays.
    private static final int DELAYS = 6;

    /// Every node places all of them whenever something changed.
    private static final int MAX_INSTANCES = 1_000;

    private final Statements statements;
    private final DesiredState desired;
    private final ObservedState observed;
    private final RepositoryIndex indexes;
    private final DirectedComponents components;
    private final Supplier<StateView> state;
    private final BooleanSupplier closed;

    public DirectivePublisher(
            Statements statements,
            DesiredState desired,
            ObservedState observed,
            RepositoryIndex indexes,
            DirectedComponents components,
            Supplier<StateView> state,
            BooleanSupplier closed) {
        this.state = state;
        this.statements = statements;
        this.desired = desired;
        this.observed = observed;
        this.indexes = indexes;
        this.components = components;
        this.closed = closed;
    }

    /// See [network.mycelium.component.Director#direct].
    public Directive direct(Directive directive, boolean force) throws RefusedException {
        Directive ready = ready(directive, force);
        return read(Signing.publish(
                statements, DirectiveCodec.KIND, ready.key(), () -> DirectiveCodec.body(ready), life(ready)));
    }

    /// See [network.mycelium.component.Director#replace].
    public Directive replace(Optional<Directive> read, Directive directive, boolean force) throws RefusedException {
        // Before all that takes time: what changes from here on is noticed.
        Optional<Statement> before = asRead(directive.key(), read);
        Directive ready = ready(directive, force);
        Statement signed = Signing.replace(
                statements, DirectiveCodec.KIND, ready.key(), () -> DirectiveCodec.body(ready), life(ready), before);
        if (isOutranked(signed, before)) {
            throw Signing.outdated(ready.key());
        }
        return read(signed);
    }

    private static Duration life(Directive directive) {
        return Duration.between(Instant.now(), directive.expires());
    }

    private static Directive read(Statement signed) {
        return DirectiveCodec.directive(signed).orElseThrow();
    }

    /// The directive in effect for a key, if it is the one that the caller read. A withdrawn or invalid one
    /// counts as none.
    private Optional<Statement> asRead(String key, Optional<Directive> read) throws RefusedException {
        Optional<Statement> holds = statements.find(DirectiveCodec.KIND, key);
        Optional<Directive> now = desired.directives().given().stream()
                .filter(one -> one.key().equals(key))
                .findFirst();
        boolean isSame = now.map(Directive::sequence).equals(read.map(Directive::sequence))
                && now.map(Directive::issued).equals(read.map(Directive::issued));
        if (!isSame) {
            throw Signing.outdated(key);
        }
        return holds;
    }

    /// Whether another operator concurrently signed the same revision, and all nodes prefer that one. This is
    /// known only when that statement has arrived, so the call waits if there are other operators.
    ///
    /// @param before it may have the same number, because the numbers begin at 1 under each charter
    private boolean isOutranked(Statement signed, Optional<Statement> before) {
        long operators = observed.heard().stream()
                .filter(one -> one.member().access() == Access.FULL)
                .count();
        long until = System.nanoTime()
                + (operators > 1 ? GATHER.plus(observed.delay()).toNanos() : 0);
        while (true) {
            boolean isOther = statements
                    .find(signed.kind(), signed.key())
                    .filter(now -> now.sequence() == signed.sequence() && !now.isSame(signed))
                    .filter(now -> before.filter(now::isSame).isEmpty())
                    .isPresent();
            if (isOther
                    || until - System.nanoTime() <= 0
                    || closed.getAsBoolean()
                    || Thread.currentThread().isInterrupted()) {
                return isOther;
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    /// Checked, and as it is signed.
    private Directive ready(Directive asked, boolean force) throws RefusedException {
        Optional<Directive> before = desired.directives().given().stream()
                .filter(one -> one.key().equals(asked.key()))
                .findFirst();
        Directive directive = Homes.carried(asked, before);
        try {
            DirectiveCodec.checkUnqualified(directive);
            List<String> against = force
                    ? List.of()
                    : objections(List.of(directive), Set.of()).getOrDefault(directive.key(), List.of());
            if (!against.isEmpty()) {
                throw new RefusedException(String.join("\n", against) + "\n--force directs it anyway.", null);
            }
            return ordered(qualified(withHomes(directive, before)));
        } catch (IllegalArgumentException e) {
            throw new RefusedException(e.getMessage(), e);
        }
    }

    private Directive withHomes(Directive directive, Optional<Directive> before) {
        List<LiveMember> heard = observed.heard();
        if (directive.spread().layout() == ReplicaLayout.ORDINALS) {
            InstancePlacement placement = explained(directive, heard).instances();
            return Homes.assignOrdinals(directive, before, state.get(), one -> placement.of(one.key()));
        }
        return Homes.assign(
                directive,
                before,
                state.get(),
                one -> explained(one, heard).placed(),
                peer -> heard.stream().anyMatch(one -> one.peer().equals(peer) && one.runs(directive.key())));
    }

    private Explanation explained(Directive directive, List<LiveMember> heard) {
        return Explanation.of(directive, desired.directives().ofInstances(), heard, state.get());
    }

    /// With the pid of each setting, checked where that can be.
    private Directive qualified(Directive directive) throws RefusedException {
        if (directive.settings().isEmpty()
                || DirectedSettings.needNoDescription(directive.count(), directive.settings())) {
            return directive;
        }
        try {
            return directive.set(components.qualified(directive.spec(), directive.settings()));
        } catch (ComponentException e) {
            boolean named = directive.settings().keySet().stream().allMatch(key -> key.contains("/"));
            if (named) {
                LOG.log(Level.WARNING, "settings are directed unchecked: {0}", e.getMessage());
                return directive;
            }
            throw new RefusedException(
                    "The settings of %s cannot be checked here: %s\nWrite PID/KEY=VALUE to set one unchecked."
                            .formatted(directive.spec(), e.getMessage()),
                    e);
        }
    }

    /// What was just published elsewhere, or who just joined, takes a moment to be known here.
    private <T> Map<String, T> patiently(Supplier<Map<String, T>> objections) {
        long until = System.nanoTime()
                + NEWS.plus(observed.delay().multipliedBy(DELAYS)).toNanos();
        Map<String, T> against;
        while (!(against = objections.get()).isEmpty()
                && until - System.nanoTime() > 0
                && !closed.getAsBoolean()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(GATHER.toNanos());
        }
        return against;
    }

    /// See [network.mycelium.component.Director#objections].
    public Map<String, List<String>> objections(List<Directive> planned, Set<String> newRoles) {
        return patiently(() -> {
            Map<String, List<String>> all = new TreeMap<>();
            List<Directive> given = new ArrayList<>(desired.directives().ofInstances());
            for (Directive one : planned) {
                List<String> against = objectionsNow(one, given, newRoles);
                if (!against.isEmpty()) {
                    all.put(one.key(), against);
                } else if (!one.instance().isEmpty()) {
                    given.removeIf(other -> other.key().equals(one.key()));
                    given.add(one);
                }
            }
            return all;
        });
    }

    /// See [network.mycelium.component.Director#unlisted].
    public Map<String, String> unlisted(Set<String> specs) {
        return patiently(() -> {
            Map<String, String> all = new TreeMap<>();
            AvailableVersions available = AvailableVersions.of(indexes);
            specs.forEach(spec -> Preflight.unlisted(spec, available).ifPresent(why -> all.put(spec, why)));
            return all;
        });
    }

    /// @param given the directives of instances that hold by then
    private List<String> objectionsNow(Directive directive, List<Directive> given, Set<String> newRoles) {
        if (directive.selector().roles().stream().anyMatch(newRoles::contains)) {
            return Preflight.unlisted(directive.spec(), AvailableVersions.of(indexes)).stream()
                    .toList();
        }
        List<LiveMember> heard = observed.heard();
        List<String> all = Preflight.to(directive, heard, AvailableVersions.of(indexes));
        if (!directive.instance().isEmpty()) {
            if (given.size() >= MAX_INSTANCES
                    && given.stream().noneMatch(one -> one.key().equals(directive.key()))) {
                all.add("There are %d instances, the most that a network has.".formatted(given.size()));
            } else if (all.isEmpty()) {
                Optional<Directive> before = given.stream()
                        .filter(one -> one.key().equals(directive.key()))
                        .findFirst();
                all.addAll(Explanation.of(Homes.carried(directive, before), given, heard, state.get())
                        .objections());
            }
        }
        return all;
    }

    /// With the order in which the nodes change that are there now.
    private Directive ordered(Directive directive) throws RefusedException {
        Directive.Rollout rollout = directive.rollout().orElse(null);
        if (rollout == null || !rollout.order().isEmpty()) {
            return directive;
        }
        List<LiveMember> heard = observed.heard();
        List<String> order = Waves.order(
                directive,
                directive.instance().isEmpty()
                        ? Placement.among(directive, heard)
                        : explained(directive, heard).placed());
        if (order.isEmpty() && !directive.state().homes().isEmpty()) {
            // It waits for its data, and starts with the new settings.
            return directive.at(directive.versions());
        }
        if (order.isEmpty()) {
            throw new RefusedException("A rollout requires a reachable node, and the directive selects none.", null);
        }
        return directive.with(rollout.of(order));
    }

    /// See [network.mycelium.component.Director#withdraw].
    public void withdraw(String key) throws RefusedException {
        DesiredState.Directives all = desired.directives();
        if (all.given().stream().noneMatch(d -> d.key().equals(key))
                && !DesiredState.unreadable(all).contains(key)) {
            String others = all.given().stream().map(Directive::key).collect(Collectors.joining(", "));
            throw new RefusedException(
                    "Nothing is directed about %s; %s."
                            .formatted(key, others.isEmpty() ? "the network has no directives" : "there is: " + others),
                    null);
        }
        Signing.publish(statements, DirectiveCodec.KIND, key, DirectiveCodec::withdrawal, Signing.FOREVER);
    }

    /// The same of what was read alone.
    public void withdraw(Directive read) throws RefusedException {
        Signing.replace(
                statements,
                DirectiveCodec.KIND,
                read.key(),
                DirectiveCodec::withdrawal,
                Signing.FOREVER,
                asRead(read.key(), Optional.of(read)));
    }
}
