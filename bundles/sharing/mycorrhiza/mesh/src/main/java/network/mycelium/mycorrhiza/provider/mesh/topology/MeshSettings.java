package network.mycelium.mycorrhiza.provider.mesh.topology;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.card.MeshProfile;
import network.mycelium.mycorrhiza.core.graph.Attachment;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Capacities;
import network.mycelium.mycorrhiza.mesh.NodeCard.Location;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.node.command.Sizes;

/// The settings with their presets filled in. An invalid setting is reported, and its preset applies.
final class MeshSettings {
    static final String PID = "network.mycelium.mesh";

    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final MeshProfile profile;
    private final long milliCpus;
    private final long memory;
    private final long storage;

    MeshSettings(PeerId self, MeshConfig config, Map<String, String> labels) {
        NodeType type = read("type", () -> NodeType.parse(config.type()), NodeType.GENESIS_HIVE);
        String region = config.region().isEmpty() ? labels.getOrDefault("region", "") : config.region();
        String datacenter = config.datacenter().isEmpty() ? labels.getOrDefault("datacenter", "") : config.datacenter();
        NodeCard preset = NodeCard.of(self, type);
        var card = new NodeCard(
                self,
                type,
                new Location(
                        read("region", () -> new Location(region, "").region(), ""),
                        read("datacenter", () -> new Location("", datacenter).datacenter(), "")),
                Capacities.NONE,
                (int) number("max.connections", config.max_connections(), NodeCard.MAX_LINKS, type.maxConnections()),
                read(
                        "specializations",
                        () -> specializations(preset, names(config.specializations())),
                        type.specializations()),
                read(
                        "interests",
                        () -> preset.withInterests(names(config.interests())).interests(),
                        List.of()),
                List.of());
        profile = new MeshProfile(
                card,
                (int) number("links", config.links(), Attachment.LINKS, type.links()),
                size("link.bandwidth", config.link_bandwidth(), NodeCard.Link.MAX_BANDWIDTH, type.bandwidth()),
                Duration.ofSeconds(number("card.seconds", config.card_seconds(), 3_600, 30)));
        milliCpus = 1_000 * number("cpu.capacity", config.cpu_capacity(), 1_000_000, 1_000_000);
        memory = size("memory.capacity", config.memory_capacity(), Long.MAX_VALUE, Long.MAX_VALUE);
        storage = size("knowledge.capacity", config.knowledge_capacity(), Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private static List<String> names(String[] values) {
        return values == null
                ? List.of()
                : Arrays.stream(values)
                        .map(String::strip)
                        .filter(one -> !one.isEmpty())
                        .toList();
    }

    private static List<String> specializations(NodeCard preset, List<String> names) {
        List<String> chosen = names.isEmpty() ? preset.specializations() : names;
        return new NodeCard(
                        preset.node(),
                        preset.type(),
                        Location.UNKNOWN,
                        Capacities.NONE,
                        1,
                        chosen,
                        List.of(),
                        List.of())
                .specializations();
    }

    private long number(String key, long value, long most, long preset) {
        return value == 0 ? preset : read(key, () -> within(value, most), preset);
    }

    private long size(String key, String text, long most, long preset) {
        return text.equalsIgnoreCase("auto") ? preset : read(key, () -> within(Sizes.parse(text), most), preset);
    }

    private static long within(long value, long most) {
        if (value < 1 || value > most) {
            throw new IllegalArgumentException("Invalid value %d: expected 1 to %d".formatted(value, most));
        }
        return value;
    }

    private <T> T read(String key, Supplier<T> value, T preset) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            problems.put(PID + "/" + key, e.getMessage());
            return preset;
        }
    }

    /// The reason for each invalid setting, by `PID/KEY`.
    Map<String, String> problems() {
        return Map.copyOf(problems);
    }

    /// @param followed interests beside those of the settings
    /// @throws IllegalArgumentException if an interest is invalid, or there are too many
    MeshProfile profile(Capacities detected, Collection<String> followed) {
        List<String> interests = Stream.concat(profile.card().interests().stream(), followed.stream())
                .toList();
        return profile.withCard(profile.card().withInterests(interests).withCapacities(limit(detected)));
    }

    /// As [#profile], but leaves out the interests of the settings if they do not fit beside the followed ones.
    MeshProfile fitted(Capacities detected, List<String> followed) {
        MeshProfile without =
                profile.withCard(profile.card().withInterests(followed).withCapacities(limit(detected)));
        return read("interests", () -> profile(detected, followed), without);
    }

    /// A setting lowers a capacity, and never raises it above what was detected.
    Capacities limit(Capacities detected) {
        return new Capacities(
                Math.min(milliCpus, detected.milliCpus()),
                detected.gpus(),
                Math.min(memory, detected.memoryBytes()),
                Math.min(storage, detected.storageBytes()),
                detected.cpuUsage(),
                detected.memoryUsage(),
                detected.storageUsage(),
                detected.storageType(),
                detected.storageSpeed());
    }
}
