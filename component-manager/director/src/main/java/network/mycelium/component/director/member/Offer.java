package network.mycelium.component.director.member;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.director.statement.InstanceCodec;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What a node has for instances. It is reserved by what they need, not measured from moment to moment: so it changes
/// seldom, and all see the same.
///
/// @param memoryMiB for all of them together
/// @param processors thousandths
/// @param devices how many of each kind
/// @param pressed whether its memory is short whatever was reserved: it keeps what it has and takes nothing new
/// @param legacy whether its version places at most one replica on a node, and knows no other layout
/// @param grants that it provides, as [GrantSelector#reported] gives them
public record Offer(
        long memoryMiB,
        int processors,
        Map<String, Integer> devices,
        boolean pressed,
        boolean legacy,
        Set<String> grants) {
    /// Of a node that takes no instances.
    public static final Offer NONE = new Offer(0, 0, Map.of(), false);

    private static final long MAX_MEMORY = 1L << 40;

    public Offer {
        devices = Collections.unmodifiableMap(new TreeMap<>(devices));
        grants = Collections.unmodifiableSet(new TreeSet<>(grants));
    }

    public Offer(long memoryMiB, int processors, Map<String, Integer> devices, boolean pressed, boolean legacy) {
        this(memoryMiB, processors, devices, pressed, legacy, Set.of());
    }

    public Offer(long memoryMiB, int processors, Map<String, Integer> devices, boolean pressed) {
        this(memoryMiB, processors, devices, pressed, false);
    }

    public Offer withGrants(Set<String> provided) {
        return new Offer(memoryMiB, processors, devices, pressed, legacy, provided);
    }

    public boolean isNone() {
        return memoryMiB == 0 && processors == 0 && devices.isEmpty() && !pressed;
    }

    /// How much of this an instance takes, in ten-thousandths of what it takes most of; one that says nothing takes
    /// something all the same.
    public long share(Needs needs) {
        long least = 100;
        long memory = memoryMiB == 0 ? 0 : needs.memoryMiB() * 10_000 / memoryMiB;
        long computing = processors == 0 ? 0 : InstanceCodec.thousandths(needs.processors()) * 10_000L / processors;
        return Math.max(least, Math.max(memory, computing));
    }

    ProtoWriter message() {
        var out = new ProtoWriter().varint(1, memoryMiB).varint(2, processors);
        devices.forEach(
                (name, count) -> out.message(3, new ProtoWriter().text(1, name).varint(2, count)));
        out.varint(4, pressed ? 1 : 0).varint(5, legacy ? 0 : 1);
        grants.forEach(grant -> out.text(6, grant));
        return out;
    }

    static Offer parse(ProtoReader in) {
        long memory = 0;
        long processors = 0;
        boolean pressed = false;
        boolean legacy = true;
        Map<String, Integer> devices = new TreeMap<>();
        Set<String> grants = new TreeSet<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> memory = in.varint();
                case 2 -> processors = in.varint();
                case 3 -> InstanceCodec.device(in.message(), devices);
                case 4 -> pressed = in.varint() != 0;
                case 5 -> legacy = in.varint() == 0;
                case 6 -> {
                    String grant = in.utf8();
                    if (grants.size() < GrantSelector.MAX_REPORTED && grant.length() <= GrantSelector.MAX_LENGTH) {
                        grants.add(grant);
                    }
                }
                default -> {}
            }
        }
        devices.keySet().removeIf(name -> !InstanceCodec.isDevice(name));
        return new Offer(
                Math.clamp(memory, 0, MAX_MEMORY),
                (int) Math.clamp(processors, 0, 1L << 30),
                devices,
                pressed,
                legacy,
                grants);
    }
}
