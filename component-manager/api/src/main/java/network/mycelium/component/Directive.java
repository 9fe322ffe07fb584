package network.mycelium.component;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.NodeSelector;

/// What the network wants to run where, signed by those who may say so. There is one for a component, and one for each
/// instance of it; a newer one replaces it.
///
/// An instance is a part of a component's work that has a place of its own, as one deployment of `containers`: its
/// settings hold where it is placed, and the component is loaded there for as long as any instance is.
///
/// @param component name of the component
/// @param versions an exact version, an OSGi version range, or empty for any
/// @param selector which members it is for
/// @param count how many replicas run on those: [#ALL], [#ON_DEMAND], a number, or 0 for none
/// @param priority which of two components gives way when a node cannot run both: the lower
/// @param rollout how the nodes come to these versions; empty: all at once
/// @param expires when it ceases to hold
/// @param sequence which of two directives is newer; set when it is signed
/// @param issued when it was signed, by its signer's clock; set when it is signed
/// @param signers who signed it, as peer ids; set when it is signed
/// @param settings what nodes that run it because of this are set to, by `PID/KEY`, or `PID~NAME/KEY` for one
///     configuration of a factory. Above defaults, below what a node's own operator set. Everybody reads them
/// @param once whether at most one of it runs in the whole network
/// @param instance of the component, as [#isInstance] takes it; empty: the component as a whole
/// @param needs what an instance takes of the node that it runs on
/// @param spread how an instance's places lie to each other
/// @param prefer members that an instance had better run on
/// @param state whether an instance stores data on its nodes
/// @param lifecycle the order of updates, and the checks, of a component as a whole
public record Directive(
        String component,
        String versions,
        Selector selector,
        int count,
        int priority,
        Optional<Rollout> rollout,
        Instant expires,
        long sequence,
        Instant issued,
        List<String> signers,
        Map<String, String> settings,
        Once once,
        String instance,
        Needs needs,
        Spread spread,
        List<Preference> prefer,
        State state,
        Lifecycle lifecycle) {
    private static final Pattern INSTANCE = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?");

    public Directive {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        prefer = List.copyOf(prefer);
    }

    /// With the default life cycle.
    public Directive(
            String component,
            String versions,
            Selector selector,
            int count,
            int priority,
            Optional<Rollout> rollout,
            Instant expires,
            long sequence,
            Instant issued,
            List<String> signers,
            Map<String, String> settings,
            Once once,
            String instance,
            Needs needs,
            Spread spread,
            List<Preference> prefer,
            State state) {
        this(
                component,
                versions,
                selector,
                count,
                priority,
                rollout,
                expires,
                sequence,
                issued,
                signers,
                settings,
                once,
                instance,
                needs,
                spread,
                prefer,
                state,
                Lifecycle.DEFAULT);
    }

    /// Without a declaration of state.
    public Directive(
            String component,
            String versions,
            Selector selector,
            int count,
            int priority,
            Optional<Rollout> rollout,
            Instant expires,
            long sequence,
            Instant issued,
            List<String> signers,
            Map<String, String> settings,
            Once once,
            String instance,
            Needs needs,
            Spread spread,
            List<Preference> prefer) {
        this(
                component,
                versions,
                selector,
                count,
                priority,
                rollout,
                expires,
                sequence,
                issued,
                signers,
                settings,
                once,
                instance,
                needs,
                spread,
                prefer,
                State.UNDECLARED);
    }

    /// Of a component as a whole.
    public Directive(
            String component,
            String versions,
            Selector selector,
            int count,
            int priority,
            Optional<Rollout> rollout,
            Instant expires,
            long sequence,
            Instant issued,
            List<String> signers,
            Map<String, String> settings,
            Once once) {
        this(
                component,
                versions,
                selector,
                count,
                priority,
                rollout,
                expires,
                sequence,
                issued,
                signers,
                settings,
                once,
                "",
                Needs.NONE,
                Spread.NODES,
                List.of());
    }

    /// Without settings, of what may run many times.
    public Directive(
            String component,
            String versions,
            Selector selector,
            int count,
            int priority,
            Optional<Rollout> rollout,
            Instant expires,
            long sequence,
            Instant issued,
            List<String> signers) {
        this(
                component, versions, selector, count, priority, rollout, expires, sequence, issued, signers, Map.of(),
                Once.NO);
    }

    /// A directive without a time of issue, which signing sets.
    public Directive(
            String component,
            String versions,
            Selector selector,
            int count,
            int priority,
            Optional<Rollout> rollout,
            Instant expires,
            long sequence,
            List<String> signers) {
        this(component, versions, selector, count, priority, rollout, expires, sequence, Instant.EPOCH, signers);
    }

    /// Whether at most one of a component runs.
    public enum Once {
        /// As many as there are places for it.
        NO,
        /// One, which holds a fence while it runs; none while nobody can give that.
        FENCED,
        /// One as far as the members see each other: each side of a partition may run one.
        UNFENCED
    }

    /// On every member that is selected.
    public static final int ALL = -1;

    /// On those where somebody there needs it, and then in these versions.
    public static final int ON_DEMAND = -2;

    /// Whether it speaks of all that are selected, not of a number of them.
    public boolean concernsAll() {
        return count == ALL || count == ON_DEMAND;
    }

    /// What a machine has.
    ///
    /// @param memoryMiB of the machine
    /// @param processors that the node may use
    public record Resources(long memoryMiB, int processors) {
        public static final Resources NONE = new Resources(0, 0);

        public boolean areAtLeast(Resources least) {
            return memoryMiB >= least.memoryMiB && processors >= least.processors;
        }
    }

    /// What an instance reserves on its node. It is placed where so much is left by the other instances.
    ///
    /// @param memoryMiB that it takes at most
    /// @param processors that it takes, as 0.5; to a thousandth
    /// @param devices how many of each kind, as `gpu`
    public record Needs(long memoryMiB, double processors, Map<String, Integer> devices) {
        public static final Needs NONE = new Needs(0, 0, Map.of());

        public Needs {
            devices = Collections.unmodifiableMap(new TreeMap<>(devices));
        }
    }

    /// How an instance's places lie to each other.
    ///
    /// @param label such as `zone`: members with the same value of it are as one place; empty: each node is one
    /// @param most how many may be at one place; 0: any, as evenly as it goes
    /// @param perNode how many replicas one node may have
    public record Spread(String label, int most, int perNode, ReplicaLayout layout) {
        /// Over nodes, whichever.
        public static final Spread NODES = new Spread("", 0);

        /// With one replica on a node at most.
        public Spread(String label, int most) {
            this(label, most, 1, ReplicaLayout.SPREAD);
        }
    }

    /// Members that an instance had better run on if they have capacity, such as those that hold its data.
    ///
    /// @param members a peer id, or `KEY=VALUE` for all that have this label
    /// @param weight 1 to 100, as the part of the data that they hold; the greatest that fits a member counts
    public record Preference(String members, int weight) {}

    /// Whether an instance stores data on its nodes. One that does runs only where its current data is.
    ///
    /// @param homes the first owner of each replica's data, or the one that an operator chose; set
    /// when it is signed
    /// @param shared what it mounts that other instances can mount too; absent if the directive does not say
    public record State(Kind kind, List<Home> homes, Optional<List<SharedData>> shared) {
        /// Of a directive that does not say. The component decides.
        public static final State UNDECLARED = of(Kind.UNDECLARED);

        /// How data belongs to the places of an instance.
        public enum Kind {
            UNDECLARED,
            /// It stores nothing that binds it to a node.
            NONE,
            /// Each replica has its own data.
            PER_REPLICA,
            /// One place owns the data, and the others are its standbys.
            REPLICATED
        }

        /// @param replica its ordinal, from 0
        /// @param peer the node's peer id
        /// @param generation grows with each choice of an operator, which overrides all earlier moves
        public record Home(int replica, String peer, long generation, StateBinding.Start start) {}

        public State {
            homes = List.copyOf(homes);
            shared = shared.map(List::copyOf);
        }

        /// Without a declaration of shared data.
        public State(Kind kind, List<Home> homes) {
            this(kind, homes, Optional.empty());
        }

        /// The same with other homes.
        public State with(List<Home> others) {
            return new State(kind, others, shared);
        }

        /// Without homes, as it is given to the director.
        public static State of(Kind kind) {
            return new State(kind, List.of());
        }
    }

    /// Members that have one of the roles, if any is named, all of the labels, and the resources.
    public record Selector(List<String> roles, Map<String, String> labels, Resources least) {
        /// Every member.
        public static final Selector EVERY = new Selector(List.of(), Map.of());

        public Selector(List<String> roles, Map<String, String> labels) {
            this(roles, labels, Resources.NONE);
        }

        /// The roles, labels and architectures that it requires. The grant and the resources are left out, because only
        /// the director has the reports to match them against.
        public NodeSelector nodes() {
            Map<String, String> certified = labels;
            if (labels.containsKey(Architectures.LABEL) || labels.containsKey(Grants.LABEL)) {
                certified = new HashMap<>(labels);
                certified.remove(Architectures.LABEL);
                certified.remove(Grants.LABEL);
            }
            return new NodeSelector(roles, certified, Architectures.required(this));
        }

        /// Takes each label literally. [#nodes] understands those for architectures and grants.
        public boolean selects(
                Collection<String> memberRoles, Map<String, String> memberLabels, Resources memberResources) {
            return NodeSelector.of(roles, labels).selects(memberRoles, memberLabels)
                    && memberResources.areAtLeast(least);
        }
    }

    /// A change of versions in waves. There is no coordinator: each node reads the reports, and waits for its turn.
    ///
    /// @param from the versions that run until then, and again if it fails
    /// @param canaries how many nodes go first
    /// @param wavePercent how many of the others go at a time
    /// @param windowSeconds how long a wave must have run well before the next one goes
    /// @param failures how many nodes may fail; with one more all go back
    /// @param paused whether nobody goes any further
    /// @param order peer ids of the nodes that were to run the component, in the order in which they change. It
    ///     is set at signing and ignores later changes of membership: other nodes change when all of these are
    ///     healthy
    /// @param before what an instance was set to until then, and is again if it fails; of an instance alone, whose
    ///     versions are those of the component
    public record Rollout(
            String from,
            int canaries,
            int wavePercent,
            int windowSeconds,
            int failures,
            boolean paused,
            List<String> order,
            Map<String, String> before) {
        public Rollout {
            order = List.copyOf(order);
            before = Collections.unmodifiableMap(new TreeMap<>(before));
        }

        /// Of versions.
        public Rollout(
                String from,
                int canaries,
                int wavePercent,
                int windowSeconds,
                int failures,
                boolean paused,
                List<String> order) {
            this(from, canaries, wavePercent, windowSeconds, failures, paused, order, Map.of());
        }

        /// A rollout of versions whose order of nodes is chosen when it is signed.
        public Rollout(String from, int canaries, int wavePercent, int windowSeconds, int failures, boolean paused) {
            this(from, canaries, wavePercent, windowSeconds, failures, paused, List.of());
        }

        /// Of an instance's settings.
        public static Rollout ofSettings(
                Map<String, String> before, int canaries, int wavePercent, int windowSeconds, int failures) {
            return new Rollout("", canaries, wavePercent, windowSeconds, failures, false, List.of(), before);
        }

        /// The same rollout of the same nodes, held or let go.
        public Rollout paused(boolean now) {
            return new Rollout(from, canaries, wavePercent, windowSeconds, failures, now, order, before);
        }

        /// A directive as it was before this, for good.
        public Directive undo(Directive directive) {
            return directive.instance().isEmpty()
                    ? directive.at(from)
                    : directive.with(directive.versions(), Optional.empty(), before);
        }

        /// The same for nodes that change in this order.
        public Rollout of(List<String> nodes) {
            return new Rollout(from, canaries, wavePercent, windowSeconds, failures, paused, nodes, before);
        }
    }

    /// The same with other versions, for good. The checks are dropped, because they may not fit those.
    public Directive at(String other) {
        return with(other, Optional.empty(), settings).with(other.equals(versions) ? lifecycle : lifecycle.unchecked());
    }

    /// The same with another rollout.
    public Directive with(Rollout other) {
        return with(versions, Optional.of(other), settings);
    }

    /// The same with other settings.
    public Directive set(Map<String, String> other) {
        return with(versions, rollout, other);
    }

    private Directive with(String range, Optional<Rollout> by, Map<String, String> set) {
        return toBuilder().versions(range).rollout(by).settings(set).build();
    }

    /// The same with another life cycle.
    public Directive with(Lifecycle other) {
        return toBuilder().lifecycle(other).build();
    }

    /// The same with another declaration of state.
    public Directive with(State other) {
        return toBuilder().state(other).build();
    }

    /// The same of an instance.
    public Directive of(String name, Needs takes, Spread over, List<Preference> preferred) {
        return toBuilder()
                .instance(name)
                .needs(takes)
                .spread(over)
                .prefer(preferred)
                .build();
    }

    /// Whether an instance may have this name: as a part of a host's name, with dots, of 63 characters at most.
    public static boolean isInstance(String name) {
        return INSTANCE.matcher(name).matches();
    }

    /// What it is about: `COMPONENT`, or `COMPONENT/INSTANCE`. There is one directive for each.
    public String key() {
        return instance.isEmpty() ? component : component + "/" + instance;
    }

    /// What the component manager is asked for.
    public String spec() {
        return versions.isEmpty() ? component : component + "@" + versions;
    }

    /// Starts an unsigned directive that runs any version of a component on every member.
    public static Builder builder(String component, Instant expires) {
        var builder = new Builder();
        builder.component = component;
        builder.expires = expires;
        return builder;
    }

    /// Starts a copy.
    public Builder toBuilder() {
        var copy = new Builder();
        copy.component = component;
        copy.versions = versions;
        copy.selector = selector;
        copy.count = count;
        copy.priority = priority;
        copy.rollout = rollout;
        copy.expires = expires;
        copy.sequence = sequence;
        copy.issued = issued;
        copy.signers = signers;
        copy.settings = settings;
        copy.once = once;
        copy.instance = instance;
        copy.needs = needs;
        copy.spread = spread;
        copy.prefer = prefer;
        copy.state = state;
        copy.lifecycle = lifecycle;
        return copy;
    }

    /// Sets the fields of a [Directive] by name. Not thread-safe.
    public static final class Builder {
        private String component;
        private String versions = "";
        private Selector selector = Selector.EVERY;
        private int count = ALL;
        private int priority;
        private Optional<Rollout> rollout = Optional.empty();
        private Instant expires;
        private long sequence;
        private Instant issued = Instant.EPOCH;
        private List<String> signers = List.of();
        private Map<String, String> settings = Map.of();
        private Once once = Once.NO;
        private String instance = "";
        private Needs needs = Needs.NONE;
        private Spread spread = Spread.NODES;
        private List<Preference> prefer = List.of();
        private State state = State.UNDECLARED;
        private Lifecycle lifecycle = Lifecycle.DEFAULT;

        private Builder() {}

        /// By default any.
        public Builder versions(String value) {
            versions = value;
            return this;
        }

        /// By default every member.
        public Builder selector(Selector value) {
            selector = value;
            return this;
        }

        /// By default [Directive#ALL].
        public Builder count(int value) {
            count = value;
            return this;
        }

        /// By default 0.
        public Builder priority(int value) {
            priority = value;
            return this;
        }

        /// By default none.
        public Builder rollout(Optional<Rollout> value) {
            rollout = value;
            return this;
        }

        /// By default none.
        public Builder settings(Map<String, String> value) {
            settings = value;
            return this;
        }

        /// By default [Once#NO].
        public Builder once(Once value) {
            once = value;
            return this;
        }

        /// By default the component as a whole.
        public Builder instance(String value) {
            instance = value;
            return this;
        }

        /// By default nothing.
        public Builder needs(Needs value) {
            needs = value;
            return this;
        }

        /// By default over nodes.
        public Builder spread(Spread value) {
            spread = value;
            return this;
        }

        /// By default no member.
        public Builder prefer(List<Preference> value) {
            prefer = value;
            return this;
        }

        /// By default undeclared.
        public Builder state(State value) {
            state = value;
            return this;
        }

        /// By default [Lifecycle#DEFAULT].
        public Builder lifecycle(Lifecycle value) {
            lifecycle = value;
            return this;
        }

        /// What signing sets.
        public Builder signed(long number, Instant at, List<String> by) {
            sequence = number;
            issued = at;
            signers = by;
            return this;
        }

        public Directive build() {
            return new Directive(
                    component, versions, selector, count, priority, rollout, expires, sequence, issued, signers,
                    settings, once, instance, needs, spread, prefer, state, lifecycle);
        }
    }
}
