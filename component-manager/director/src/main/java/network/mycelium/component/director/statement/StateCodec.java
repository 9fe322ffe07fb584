package network.mycelium.component.director.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.State;
import network.mycelium.component.Directive.State.Home;
import network.mycelium.component.Directive.State.Kind;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Encodes what a directive says about the data of an instance.
final class StateCodec {
    private static final int MAX_HOMES = 1000;
    private static final int MAX_SHARED = 256;
    /// Marks a preference that only repeats a home.
    private static final int HOME = 3;

    private StateCodec() {}

    /// @throws IllegalArgumentException if it is invalid
    static void check(Directive directive) {
        List<Home> homes = directive.state().homes();
        if (directive.instance().isEmpty() && !directive.state().equals(State.UNDECLARED)) {
            throw new IllegalArgumentException("Only an instance has state");
        }
        if (homes.size() > MAX_HOMES
                || homes.stream().anyMatch(home -> home.replica() < 0 || home.generation() < 0)
                || homes.stream().map(Home::replica).distinct().count() < homes.size()) {
            throw new IllegalArgumentException(
                    "An instance has at most %d homes, one for each replica".formatted(MAX_HOMES));
        }
        if (directive.state().shared().orElse(List.of()).size() > MAX_SHARED) {
            throw new IllegalArgumentException(
                    "An instance mounts at most %d shared volumes and host paths".formatted(MAX_SHARED));
        }
    }

    /// Older versions know no homes, so each is also written as a strong preference, as far as there is space.
    static void write(Directive directive, ProtoWriter out, int prefer, int field) {
        State state = directive.state();
        if (state.equals(State.UNDECLARED)) {
            return;
        }
        state.homes().stream()
                .filter(home -> state.kind() != Kind.NONE && home.replica() < directive.count())
                .limit(InstanceCodec.MAX_PREFERENCES - (long) directive.prefer().size())
                .forEach(home -> out.message(
                        prefer,
                        new ProtoWriter()
                                .text(1, home.peer())
                                .varint(2, InstanceCodec.MAX_WEIGHT)
                                .varint(HOME, 1)));
        var message = new ProtoWriter().varint(1, state.kind().ordinal());
        state.homes()
                .forEach(home -> message.message(
                        2,
                        new ProtoWriter()
                                .varint(1, home.replica())
                                .bytes(2, PeerId.parse(home.peer()).bytes())
                                .varint(3, home.generation())
                                .varint(4, home.start().ordinal())));
        state.shared().ifPresent(all -> {
            var list = new ProtoWriter();
            all.forEach(one ->
                    list.message(1, new ProtoWriter().text(1, one.name()).varint(2, one.pins() ? 1 : 0)));
            message.message(3, list);
        });
        out.message(field, message);
    }

    /// Whether an encoded preference only repeats a home.
    static boolean isHome(byte[] preference) {
        var in = new ProtoReader(preference);
        for (int field; (field = in.next()) != 0; ) {
            if (field == HOME) {
                return in.varint() != 0;
            }
        }
        return false;
    }

    static State read(ProtoReader in) {
        Kind kind = Kind.UNDECLARED;
        List<Home> homes = new ArrayList<>();
        Optional<List<SharedData>> shared = Optional.empty();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> kind = constant(Kind.values(), in.varint());
                case 2 -> homes.add(home(in.message()));
                case 3 -> shared = Optional.of(shared(in.message()));
                default -> {}
            }
        }
        return new State(kind, homes, shared);
    }

    private static List<SharedData> shared(ProtoReader in) {
        List<SharedData> all = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                all.add(data(in.message()));
            }
        }
        return all;
    }

    private static SharedData data(ProtoReader in) {
        String name = "";
        boolean pins = false;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> name = in.utf8();
                case 2 -> pins = in.varint() != 0;
                default -> {}
            }
        }
        return new SharedData(name, pins);
    }

    private static Home home(ProtoReader in) {
        byte[] peer = {};
        long[] numbers = new long[5];
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 2 -> peer = in.bytes();
                case 1, 3, 4 -> numbers[field] = in.varint();
                default -> {}
            }
        }
        return new Home(
                Math.clamp(numbers[1], -1, Integer.MAX_VALUE),
                PeerId.parse(peer).toString(),
                numbers[3],
                constant(Start.values(), numbers[4]));
    }

    private static <T> T constant(T[] values, long number) {
        if (number < 0 || number >= values.length) {
            throw new IllegalArgumentException("unknown value %d in the state of an instance".formatted(number));
        }
        return values[(int) number];
    }
}
