package network.mycelium.component.director.statement;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.Preference;
import network.mycelium.component.Directive.Resources;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Encodes directives as statement bodies. Reading validates, so the caller need not check a [Directive] again.
public final class DirectiveCodec {
    public static final String KIND = "directive";
    /// A thousand peer ids fit a statement.
    public static final int MAX_ORDER = 1024;
    private static final int MAX_INSTANCE_ORDER = 256;
    private static final int MAX_COUNT = 1_000_000;
    private static final int MAX_SELECTED = 64;
    private static final int MAX_SELECTED_LENGTH = 128;
    private static final int MAX_WINDOW = 24 * 3600;
    private static final int WITHDRAWN = 10;
    private static final int SETTINGS = 11;
    private static final int ONCE = 12;
    private static final int NEEDS = 13;
    private static final int SPREAD = 14;
    private static final int PREFER = 15;
    private static final int STATE = 16;

    /// Added to `once` for the layouts that older versions would run with the wrong data. They refuse the value.
    private static final int NEW_LAYOUT = 16;

    private DirectiveCodec() {}

    /// The body of a statement that takes a directive back.
    public static byte[] withdrawal() {
        return new ProtoWriter().varint(WITHDRAWN, 1).toBytes();
    }

    /// @throws IllegalArgumentException if it makes no sense
    public static byte[] body(Directive directive) {
        check(directive);
        var out = new ProtoWriter()
                .text(1, directive.versions())
                .varint(2, directive.count() == Directive.ON_DEMAND ? 1 : directive.count() + 1L)
                .varint(3, directive.priority());
        directive.selector().roles().forEach(role -> out.text(4, role));
        directive.selector().labels().forEach((key, value) -> out.text(5, key + "=" + value));
        directive.rollout().ifPresent(rollout -> out.message(6, rollout(rollout)));
        out.varint(7, directive.count() == Directive.ON_DEMAND ? 1 : 0);
        out.varint(8, directive.selector().least().memoryMiB());
        out.varint(9, directive.selector().least().processors());
        DirectedSettings.write(directive.settings(), out, SETTINGS);
        out.varint(ONCE, directive.once().ordinal() + marker(directive.spread()));
        InstanceCodec.write(directive, out, NEEDS, SPREAD, PREFER);
        StateCodec.write(directive, out, PREFER, STATE);
        LifecycleCodec.write(directive.lifecycle(), out);
        return out.toBytes();
    }

    private static long marker(Spread spread) {
        return spread.layout() == ReplicaLayout.SPREAD ? 0 : NEW_LAYOUT;
    }

    private static Once once(long read) {
        if (read < 0 || read >= Once.values().length) {
            throw new IllegalArgumentException("\"once\" of %d is not known here".formatted(read));
        }
        return Once.values()[(int) read];
    }

    private static ProtoWriter rollout(Rollout rollout) {
        var out = new ProtoWriter()
                .text(1, rollout.from())
                .varint(2, rollout.canaries())
                .varint(3, rollout.wavePercent())
                .varint(4, rollout.windowSeconds())
                .varint(5, rollout.failures())
                .varint(6, rollout.paused() ? 1 : 0);
        rollout.order().forEach(peer -> out.bytes(7, PeerId.parse(peer).bytes()));
        DirectedSettings.write(rollout.before(), out, 8);
        return out;
    }

    private static Rollout rollout(ProtoReader in) {
        String from = "";
        long[] numbers = new long[7];
        List<String> order = new ArrayList<>();
        Map<String, String> before = new TreeMap<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> from = in.utf8();
                case 2, 3, 4, 5, 6 -> numbers[field] = in.varint();
                case 7 -> order.add(PeerId.parse(in.bytes()).toString());
                case 8 -> DirectedSettings.read(in.message(), before);
                default -> {}
            }
        }
        return new Rollout(
                from,
                number(numbers[2]),
                number(numbers[3]),
                number(numbers[4]),
                number(numbers[5]),
                numbers[6] != 0,
                order,
                before);
    }

    private static int number(long read) {
        if (read != (int) read) {
            throw new IllegalArgumentException(read + " is out of bounds");
        }
        return (int) read;
    }

    private static void check(Directive directive, Rollout rollout) {
        boolean fits = rollout.canaries() >= 0
                && rollout.wavePercent() >= 1
                && rollout.wavePercent() <= 100
                && rollout.windowSeconds() >= 0
                && rollout.windowSeconds() <= MAX_WINDOW
                && rollout.failures() >= 0;
        if (!fits) {
            throw new IllegalArgumentException(
                    "A rollout has 0 or more canaries and failures, waves of 1 to 100 %, and a window of 0 to "
                            + MAX_WINDOW + " seconds");
        }
        if (directive.instance().isEmpty()) {
            if (directive.versions().isEmpty()
                    || rollout.from().isEmpty()
                    || !rollout.before().isEmpty()) {
                throw new IllegalArgumentException("A rollout requires both the old and the new versions");
            }
            Versions.parse(rollout.from());
        } else if (!rollout.from().isEmpty() || rollout.before().equals(directive.settings())) {
            throw new IllegalArgumentException("A rollout of an instance requires both the old and the new settings");
        }
        if (directive.count() == Directive.ON_DEMAND) {
            throw new IllegalArgumentException(
                    "A component on demand cannot be rolled out, because its nodes are unknown");
        }
        if (rollout.order().size() > mostNamed(directive)
                || new HashSet<>(rollout.order()).size() < rollout.order().size()) {
            throw new IllegalArgumentException(
                    "A rollout names at most %d nodes, each once".formatted(mostNamed(directive)));
        }
    }

    /// How many nodes a directive's rollout names at most: it must fit a statement, with all its settings.
    public static int mostNamed(Directive directive) {
        return directive.instance().isEmpty() ? MAX_ORDER : MAX_INSTANCE_ORDER;
    }

    private static void check(Directive directive) {
        checkUnqualified(directive);
        DirectedSettings.check(directive.settings());
        directive.rollout().ifPresent(rollout -> DirectedSettings.check(rollout.before()));
    }

    /// All but the form of its settings, which may still lack their pids.
    ///
    /// @throws IllegalArgumentException if it makes no sense
    public static void checkUnqualified(Directive directive) {
        Versions.checkName(directive.component());
        Versions.parse(directive.versions());
        directive.rollout().ifPresent(rollout -> check(directive, rollout));
        if (directive.count() < Directive.ON_DEMAND || directive.count() > MAX_COUNT) {
            throw new IllegalArgumentException(
                    "A component runs on all members, on demand, or on 0 to %d".formatted(MAX_COUNT));
        }
        check(directive.selector());
        if (directive.priority() < 0) {
            throw new IllegalArgumentException("A priority is 0 or more");
        }
        boolean isInstance = !directive.instance().isEmpty();
        DirectedSettings.checkBounds(directive.settings(), isInstance);
        directive.rollout().ifPresent(rollout -> DirectedSettings.checkBounds(rollout.before(), isInstance));
        InstanceCodec.check(directive);
        StateCodec.check(directive);
        LifecycleCodec.check(directive);
        boolean isOne = directive.once() != Once.NO && directive.spread().layout() != ReplicaLayout.ORDINALS;
        if (isOne && (directive.count() > 1 || directive.concernsAll())) {
            throw new IllegalArgumentException("What must run once runs on 1 node, or on none");
        }
        if (isOne && directive.rollout().isPresent()) {
            throw new IllegalArgumentException("What must run once is not rolled out in waves: there is one of it");
        }
    }

    private static void check(Selector selector) {
        if (selector.least().memoryMiB() < 0 || selector.least().processors() < 0) {
            throw new IllegalArgumentException("The memory and CPUs of a selector must be 0 or more");
        }
        if (selector.roles().size() > MAX_SELECTED || selector.labels().size() > MAX_SELECTED) {
            throw new IllegalArgumentException("A selector with more than %d roles or labels".formatted(MAX_SELECTED));
        }
        selector.roles().forEach(role -> RoleCodec.checkName("role", role));
        selector.labels().forEach((key, value) -> {
            if (key.isEmpty() || key.contains("=") || key.length() + value.length() > MAX_SELECTED_LENGTH) {
                throw new IllegalArgumentException(
                        "Invalid label \"%s=%s\": expected KEY=VALUE, of %d characters at most"
                                .formatted(Texts.shown(key, 60), Texts.shown(value, 60), MAX_SELECTED_LENGTH));
            }
        });
    }

    private static void readLabel(String label, Map<String, String> into) {
        String[] parts = label.split("=", 2);
        if (parts.length < 2 || into.put(parts[0], parts[1]) != null) {
            throw new IllegalArgumentException(
                    "Invalid label \"%s\": expected KEY=VALUE, each key once".formatted(Texts.shown(label, 60)));
        }
    }

    /// What a statement says about a component: nothing any more if it takes a directive back.
    ///
    /// @throws IllegalArgumentException if it is no directive
    public static Optional<Directive> directive(Statement statement) {
        var in = new ProtoReader(statement.body());
        String versions = "";
        long count = -1;
        long priority = 0;
        List<String> roles = new ArrayList<>();
        Map<String, String> labels = new LinkedHashMap<>();
        Rollout rollout = null;
        boolean onDemand = false;
        boolean withdrawn = false;
        long memory = 0;
        long processors = 0;
        var settings = new TreeMap<String, String>();
        long once = 0;
        var key = InstanceCodec.Key.parse(statement.key());
        Needs needs = Needs.NONE;
        Spread spread = Spread.NODES;
        List<Preference> prefer = new ArrayList<>();
        Directive.State state = Directive.State.UNDECLARED;
        var lifecycle = new LifecycleCodec();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> versions = in.utf8();
                case 2 -> count = in.varint() - 1;
                case 3 -> priority = in.varint();
                case 4 -> roles.add(in.utf8());
                case 5 -> readLabel(in.utf8(), labels);
                case 6 -> rollout = rollout(in.message());
                case 7 -> onDemand = in.varint() != 0;
                case 8 -> memory = in.varint();
                case 9 -> processors = in.varint();
                case SETTINGS -> DirectedSettings.read(in.message(), settings);
                case ONCE -> once = in.varint();
                case NEEDS -> needs = InstanceCodec.needs(in.message());
                case SPREAD -> spread = InstanceCodec.spread(in.message());
                case PREFER -> InstanceCodec.preference(in.bytes(), prefer);
                case STATE -> state = StateCodec.read(in.message());
                case LifecycleCodec.ORDER, LifecycleCodec.CHECK, LifecycleCodec.GRACE -> lifecycle.read(field, in);
                case WITHDRAWN -> withdrawn = in.varint() != 0;
                default -> {}
            }
        }
        if (withdrawn) {
            return Optional.empty();
        }
        var directive = new Directive(
                key.component(),
                versions,
                new Selector(List.copyOf(roles), Map.copyOf(labels), new Resources(memory, number(processors))),
                onDemand ? Directive.ON_DEMAND : number(count),
                number(priority),
                Optional.ofNullable(rollout),
                statement.expires(),
                statement.sequence(),
                statement.issued(),
                statement.signers().stream().map(Object::toString).toList(),
                settings,
                once(once - marker(spread)),
                key.instance(),
                needs,
                spread,
                prefer,
                state,
                lifecycle.lifecycle());
        check(directive);
        return Optional.of(directive);
    }
}
