package network.mycelium.component.director.statement;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Preference;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Directive.State.Kind;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What only the directive of an instance says: what it takes, and where it had better be.
public final class InstanceCodec {
    private static final int THOUSANDTHS = 1000;
    private static final long MAX_MEMORY = 1L << 40;
    private static final int MAX_PROCESSORS = 1 << 20;
    private static final int MAX_DEVICES = 16;
    private static final int MAX_OF_DEVICE = 1024;
    static final int MAX_PREFERENCES = 64;
    private static final int MAX_TEXT = 128;
    static final int MAX_WEIGHT = 100;
    private static final int MAX_AT_PLACE = 1_000_000;
    private static final int MAX_ORDINALS = 1_000;
    private static final Pattern DEVICE = Pattern.compile("[a-z0-9][a-z0-9._-]{0,62}");

    private InstanceCodec() {}

    /// The component and the instance of a statement's key.
    ///
    /// @param instance empty: the component as a whole
    public record Key(String component, String instance) {
        /// @throws IllegalArgumentException if it is none
        public static Key parse(String text) {
            int slash = text.indexOf('/');
            if (slash < 0) {
                return new Key(Versions.checkName(text), "");
            }
            var key = new Key(Versions.checkName(text.substring(0, slash)), text.substring(slash + 1));
            checkName(key.instance);
            return key;
        }
    }

    /// In thousandths, as it travels and is reckoned with.
    public static int thousandths(double processors) {
        return (int) Math.round(Math.min(processors, MAX_PROCESSORS) * THOUSANDTHS);
    }

    private static void checkName(String instance) {
        if (!Directive.isInstance(instance)) {
            throw new IllegalArgumentException(
                    "Invalid instance name \"%s\": expected at most 63 lowercase letters, digits, '.' and '-', with a letter or digit first and last"
                            .formatted(Texts.shown(instance, 60)));
        }
    }

    /// Whether a kind of device may have this name.
    public static boolean isDevice(String name) {
        return DEVICE.matcher(name).matches();
    }

    /// @throws IllegalArgumentException if it makes no sense, or says of a component what only instances have
    static void check(Directive directive) {
        if (directive.instance().isEmpty()) {
            boolean isPlain = directive.needs().equals(Needs.NONE)
                    && directive.spread().equals(Spread.NODES)
                    && directive.prefer().isEmpty();
            if (!isPlain) {
                throw new IllegalArgumentException("Only an instance has needs, a spread and preferences");
            }
            return;
        }
        checkName(directive.instance());
        if (directive.count() == Directive.ON_DEMAND) {
            throw new IllegalArgumentException("An instance runs on all members or on a number of them, not on demand");
        }
        check(directive.needs());
        check(directive.spread());
        checkLayout(directive);
        if (directive.prefer().size() > MAX_PREFERENCES) {
            throw new IllegalArgumentException("An instance has at most %d preferences".formatted(MAX_PREFERENCES));
        }
        directive.prefer().forEach(InstanceCodec::check);
    }

    private static void checkLayout(Directive directive) {
        Spread spread = directive.spread();
        Kind kind = directive.state().kind();
        boolean isValid = switch (spread.layout()) {
            case SPREAD -> spread.perNode() == 1 || kind == Kind.NONE;
            case TOGETHER -> kind == Kind.PER_REPLICA && !directive.concernsAll();
            case ORDINALS, ONE_ORDINAL ->
                (kind == Kind.NONE || kind == Kind.PER_REPLICA)
                        && !directive.concernsAll()
                        && directive.count() <= MAX_ORDINALS
                        && Directive.isInstance(directive.instance() + "." + (MAX_ORDINALS - 1));
        };
        if (!isValid) {
            throw new IllegalArgumentException(
                    "The layout %s with %d replicas on a node does not suit the name, count or state %s of %s"
                            .formatted(spread.layout(), spread.perNode(), kind, directive.key()));
        }
    }

    private static void check(Needs needs) {
        // Written so that what is no number fails.
        boolean fits = needs.memoryMiB() >= 0
                && needs.memoryMiB() <= MAX_MEMORY
                && needs.processors() >= 0
                && needs.processors() <= MAX_PROCESSORS;
        if (!fits) {
            throw new IllegalArgumentException("The memory and CPUs of an instance must be 0 or more");
        }
        boolean known = needs.devices().size() <= MAX_DEVICES
                && needs.devices().entrySet().stream()
                        .allMatch(e -> isDevice(e.getKey()) && e.getValue() > 0 && e.getValue() <= MAX_OF_DEVICE);
        if (!known) {
            throw new IllegalArgumentException(
                    "An instance needs at most %d kinds of devices, such as gpu, and 1 to %d of each"
                            .formatted(MAX_DEVICES, MAX_OF_DEVICE));
        }
    }

    private static void check(Spread spread) {
        if (spread.label().contains("=")
                || spread.label().length() > MAX_TEXT
                || spread.most() < 0
                || spread.most() > MAX_AT_PLACE) {
            throw new IllegalArgumentException(
                    "An instance is spread over the values of one label, such as zone, with 0 or more at each");
        }
        if (spread.perNode() < 1 || spread.layout() == ReplicaLayout.ONE_ORDINAL) {
            throw new IllegalArgumentException("An instance allows 1 or more replicas on a node, and is signed whole");
        }
    }

    private static void check(Preference one) {
        if (one.weight() < 1 || one.weight() > MAX_WEIGHT) {
            throw new IllegalArgumentException("A preference has a weight of 1 to %d".formatted(MAX_WEIGHT));
        }
        int equals = one.members().indexOf('=');
        if (equals == 0 || one.members().length() > 2 * MAX_TEXT) {
            throw new IllegalArgumentException("A preference names a peer id or a label, as KEY=VALUE");
        }
        if (equals < 0) {
            PeerId.parse(one.members());
        }
    }

    /// Nothing for a component as a whole, whose directives are as they were before there were instances.
    static void write(Directive directive, ProtoWriter out, int needs, int spread, int prefer) {
        if (!directive.needs().equals(Needs.NONE)) {
            var message = new ProtoWriter()
                    .varint(1, directive.needs().memoryMiB())
                    .varint(2, thousandths(directive.needs().processors()));
            directive
                    .needs()
                    .devices()
                    .forEach((name, count) ->
                            message.message(3, new ProtoWriter().text(1, name).varint(2, count)));
            out.message(needs, message);
        }
        if (!directive.spread().equals(Spread.NODES)) {
            Spread over = directive.spread();
            var message = new ProtoWriter().text(1, over.label()).varint(2, over.most());
            if (over.perNode() > 1 || over.layout() != ReplicaLayout.SPREAD) {
                message.varint(3, over.perNode()).varint(4, over.layout().ordinal());
            }
            out.message(spread, message);
        }
        directive
                .prefer()
                .forEach(one -> out.message(
                        prefer, new ProtoWriter().text(1, one.members()).varint(2, one.weight())));
    }

    static Needs needs(ProtoReader in) {
        long memory = 0;
        long processors = 0;
        Map<String, Integer> devices = new TreeMap<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> memory = in.varint();
                case 2 -> processors = in.varint();
                case 3 -> device(in.message(), devices);
                default -> {}
            }
        }
        return new Needs(memory, (double) processors / THOUSANDTHS, devices);
    }

    /// Reads how many there are of a kind of device.
    public static void device(ProtoReader in, Map<String, Integer> into) {
        Counted one = counted(in);
        if (into.put(one.text, one.number) != null || into.size() > MAX_DEVICES) {
            throw new IllegalArgumentException("At most %d kinds of devices, each once".formatted(MAX_DEVICES));
        }
    }

    private record Counted(String text, int number) {}

    private static Counted counted(ProtoReader in) {
        String text = "";
        long number = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> text = in.utf8();
                case 2 -> number = in.varint();
                default -> {}
            }
        }
        return new Counted(text, Math.toIntExact(Math.clamp(number, -1, Integer.MAX_VALUE)));
    }

    static Spread spread(ProtoReader in) {
        String label = "";
        long[] numbers = new long[5];
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> label = in.utf8();
                case 2, 3, 4 -> numbers[field] = in.varint();
                default -> {}
            }
        }
        if (numbers[4] < 0 || numbers[4] >= ReplicaLayout.values().length) {
            throw new IllegalArgumentException("unknown layout %d of an instance".formatted(numbers[4]));
        }
        return new Spread(
                label,
                Math.clamp(numbers[2], -1, Integer.MAX_VALUE),
                Math.clamp(numbers[3], 1, Integer.MAX_VALUE),
                ReplicaLayout.values()[(int) numbers[4]]);
    }

    static void preference(byte[] message, List<Preference> into) {
        if (StateCodec.isHome(message)) {
            return;
        }
        Counted read = counted(new ProtoReader(message));
        into.add(new Preference(read.text, read.number));
        if (into.size() > MAX_PREFERENCES) {
            throw new IllegalArgumentException("An instance has at most %d preferences".formatted(MAX_PREFERENCES));
        }
    }
}
