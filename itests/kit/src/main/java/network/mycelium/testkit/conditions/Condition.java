package network.mycelium.testkit.conditions;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a host of a test suffers from. `-Dconditions=small,home` applies conditions to every test.
public enum Condition {
    /// The node has 10 % of one CPU and 1 GB of memory. Requires root.
    SMALL,
    /// Other work saturates the CPUs, and the node is paused for 2 s about every 30 s. Requires root.
    BUSY,
    /// A sync takes 50 ms, and one in 200 takes 2 s. Requires a C compiler.
    CARD,
    /// An uplink of 5 Mbit/s with a queue of 500 ms and 0.5 % loss, a round trip of 100 ms, an MTU of 1,400, and a NAT
    /// that forgets after 30 s. Requires root.
    HOME,
    /// As [#HOME], with an uplink of 1 Mbit/s.
    THIN,
    /// The host has only IPv6. Requires root.
    V6;

    /// The conditions in the system property `conditions`, with those given here.
    public static Set<Condition> selected(Condition... further) {
        Set<Condition> all = parse(System.getProperty("conditions", ""));
        all.addAll(Stream.of(further).toList());
        return all;
    }

    /// @param names separated by commas
    /// @throws IllegalArgumentException if a name is unknown
    public static Set<Condition> parse(String names) {
        return Stream.of(names.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(Condition::named)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Condition.class)));
    }

    private static Condition named(String name) {
        return Stream.of(values())
                .filter(condition -> condition.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Invalid condition \"%s\": expected one of %s."
                        .formatted(name, EnumSet.allOf(Condition.class))));
    }

    /// Whether it concerns the host's network, so that the node requires a network namespace.
    public boolean isOfNetwork() {
        return this == HOME || this == THIN || this == V6;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
