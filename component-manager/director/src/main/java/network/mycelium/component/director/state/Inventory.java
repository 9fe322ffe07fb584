package network.mycelium.component.director.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.component.director.statement.Texts;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The data that one node stores, and the bindings that concern it. Only that node writes it.
///
/// @param name the node's name, for the time after it has left
/// @param version grows with each change
/// @param copies by the [StateHolder] that reported them, so that they remain listed while it is unloaded
public record Inventory(
        String peer, String name, long version, List<Binding> bindings, Map<String, List<StateCopy>> copies) {
    static final int MAX_BYTES = 1 << 20;
    private static final int MAX_TEXT = 256;
    private static final long MAX_NUMBER = 1L << 62;

    public Inventory {
        bindings = List.copyOf(bindings);
        copies = Collections.unmodifiableMap(new TreeMap<>(copies));
    }

    Stream<StateCopy> allCopies() {
        return copies.values().stream().flatMap(List::stream);
    }

    byte[] toBytes() {
        var out = new ProtoWriter().text(1, peer).text(2, name).varint(3, version);
        bindings.forEach(binding -> out.message(4, message(binding)));
        copies.forEach((holder, all) -> all.forEach(copy -> out.message(5, message(holder, copy))));
        return out.toBytes();
    }

    private static ProtoWriter message(Binding binding) {
        var out = new ProtoWriter()
                .text(1, binding.key())
                .text(2, binding.owner())
                .text(3, binding.target())
                .varint(4, binding.replica())
                .varint(5, binding.generation())
                .varint(6, binding.term())
                .varint(7, binding.epoch())
                .varint(8, binding.start().ordinal())
                .varint(9, binding.replicated() ? 1 : 0)
                .varint(10, binding.draining() ? 1 : 0);
        binding.standbys().forEach(peer -> out.text(11, peer));
        return out;
    }

    private static ProtoWriter message(String holder, StateCopy copy) {
        return new ProtoWriter()
                .text(1, copy.key())
                .text(2, copy.kind())
                .text(3, copy.name())
                .text(4, holder)
                .varint(5, copy.bytes())
                .varint(6, copy.capacity())
                .varint(7, Math.max(0, copy.modified().toEpochMilli()))
                .varint(8, copy.use().ordinal());
    }

    /// @throws IllegalArgumentException if it is malformed
    static Inventory parse(byte[] bytes) {
        var in = new ProtoReader(bytes);
        String peer = "";
        String name = "";
        long version = 0;
        List<Binding> bindings = new ArrayList<>();
        Map<String, List<StateCopy>> copies = new TreeMap<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> peer = text(in);
                case 2 -> name = text(in);
                case 3 -> version = number(in);
                case 4 -> bindings.add(binding(in.message()));
                case 5 -> readCopy(in.message(), copies);
                default -> {}
            }
        }
        return new Inventory(peerId(peer), name, version, bindings, copies);
    }

    private static Binding binding(ProtoReader in) {
        String[] texts = {"", "", "", ""};
        long[] numbers = new long[11];
        List<String> standbys = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1, 2, 3 -> texts[field] = text(in);
                case 4, 5, 6, 7, 8, 9, 10 -> numbers[field] = number(in);
                case 11 -> standbys.add(peerId(text(in)));
                default -> {}
            }
        }
        return new Binding(
                texts[1],
                (int) Math.min(numbers[4], Integer.MAX_VALUE),
                numbers[5],
                numbers[6],
                numbers[7],
                peerId(texts[2]),
                standbys,
                texts[3].isEmpty() ? "" : peerId(texts[3]),
                numbers[8] < Start.values().length ? Start.values()[(int) numbers[8]] : Start.EXISTING,
                numbers[9] != 0,
                numbers[10] != 0);
    }

    private static void readCopy(ProtoReader in, Map<String, List<StateCopy>> into) {
        String[] texts = {"", "", "", "", ""};
        long[] numbers = new long[9];
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1, 2, 3, 4 -> texts[field] = text(in);
                case 5, 6, 7, 8 -> numbers[field] = number(in);
                default -> {}
            }
        }
        Use use = numbers[8] < Use.values().length ? Use.values()[(int) numbers[8]] : Use.RETAINED;
        into.computeIfAbsent(texts[4], holder -> new ArrayList<>())
                .add(new StateCopy(
                        texts[1], texts[2], texts[3], numbers[5], numbers[6], Instant.ofEpochMilli(numbers[7]), use));
    }

    private static String peerId(String text) {
        return PeerId.parse(text).toString();
    }

    private static String text(ProtoReader in) {
        return Texts.shown(in.utf8(), MAX_TEXT);
    }

    private static long number(ProtoReader in) {
        return Math.clamp(in.varint(), 0, MAX_NUMBER);
    }
}
