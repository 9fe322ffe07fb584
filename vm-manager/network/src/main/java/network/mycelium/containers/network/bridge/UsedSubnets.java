package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Which ranges of addresses a machine uses already.
///
/// @param foreign those that are not ours
/// @param ours those of bridges of this node and of others on the same machine
record UsedSubnets(List<Use> foreign, List<Use> ours) {
    /// A range, and the interface that has it.
    record Use(Subnet range, String device) {}

    /// Marks our own routes: a number that no well-known program uses.
    static final int PROTOCOL = 201;

    /// Wider routes lead to other networks in general, and not to one.
    private static final int NARROW = 8;

    private static final Set<String> TYPES =
            Set.of("local", "broadcast", "unicast", "unreachable", "blackhole", "prohibit", "throw", "multicast");

    static UsedSubnets of(Tools tools) throws IOException {
        return parse(tools.ip("-4", "route", "show", "table", "all"));
    }

    /// @param routes what `ip -4 route show table all` says
    static UsedSubnets parse(String routes) {
        List<Use> foreign = new ArrayList<>();
        List<Use> ours = new ArrayList<>();
        for (String line : routes.lines().toList()) {
            List<String> words = List.of(line.strip().split("\\s+"));
            String range = words.get(TYPES.contains(words.getFirst()) && words.size() > 1 ? 1 : 0);
            if (!range.matches("[0-9.]+(/[0-9]+)?") || after(words, "proto").equals(Integer.toString(PROTOCOL))) {
                continue;
            }
            String device = after(words, "dev");
            var use = new Use(Subnet.parse(range), device);
            if (device.startsWith(Names.BRIDGE)) {
                ours.add(use);
            } else if (use.range().prefix() >= NARROW) {
                foreign.add(use);
            }
        }
        return new UsedSubnets(foreign, ours);
    }

    private static String after(List<String> words, String key) {
        int at = words.indexOf(key);
        return at < 0 || at + 1 == words.size() ? "" : words.get(at + 1);
    }

    /// Refuses a range that an operator's own network has.
    ///
    /// @param what the range is for
    void check(Subnet range, String what) throws IOException {
        Optional<Use> other =
                foreign.stream().filter(use -> use.range().overlaps(range)).findFirst();
        if (other.isPresent()) {
            throw new IOException(
                    "The address range of %s, %s, is in use on this host: %s leads to %s. Choose another range"
                            .formatted(
                                    what,
                                    range,
                                    other.get().device(),
                                    other.get().range()));
        }
    }

    /// A part of a range that no other bridge has.
    ///
    /// @param wish which part to begin with
    Subnet free(Subnet range, int prefix, int wish) throws IOException {
        int parts = 1 << (prefix - range.prefix());
        for (int i = 0; i < parts; i++) {
            Subnet part = range.part(prefix, Math.floorMod(wish + i, parts));
            if (ours.stream().noneMatch(use -> use.range().overlaps(part))) {
                return part;
            }
        }
        throw new IOException("Other nodes on this host use all of %s for their containers".formatted(range));
    }
}
