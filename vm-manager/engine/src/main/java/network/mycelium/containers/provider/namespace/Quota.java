package network.mycelium.containers.provider.namespace;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.containers.network.bridge.Subnet;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.command.Sizes;
import network.mycelium.support.json.Fields;

/// The body of a `namespace` statement.
///
/// @param limits a resource that is absent has no limit
/// @param volumeSize the size of each new volume, in bytes
/// @param allowed the other namespaces that may connect to its services
/// @param egress the other namespaces and the private address ranges to which it may connect
public record Quota(Map<Resource, Long> limits, long volumeSize, List<String> allowed, List<String> egress) {
    public static final long DEFAULT_VOLUME_SIZE = 1L << 30;
    public static final int MOST_ALLOWED = 64;
    public static final Quota UNLIMITED = new Quota(Map.of(), DEFAULT_VOLUME_SIZE, List.of());

    private static final String VOLUME_SIZE = "volumeSizeBytes";

    /// What a quota limits.
    public enum Resource {
        MEMORY("memoryBytes", "memory"),
        /// In thousandths.
        CPUS("milliCpus", "CPU"),
        REPLICAS("replicas", "replica"),
        VOLUMES("volumeBytes", "volume");

        private final String field;
        private final String label;

        Resource(String field, String label) {
            this.field = field;
            this.label = label;
        }

        public String label() {
            return label;
        }

        public String show(long amount) {
            return switch (this) {
                case MEMORY, VOLUMES -> Sizes.text(amount);
                case CPUS -> BigDecimal.valueOf(amount, 3).stripTrailingZeros().toPlainString();
                case REPLICAS -> Long.toString(amount);
            };
        }
    }

    public Quota {
        limits = Map.copyOf(limits);
        allowed = List.copyOf(allowed);
        egress = List.copyOf(egress);
        egress.stream().filter(Quota::isRange).forEach(Subnet::parse);
    }

    public Quota(Map<Resource, Long> limits, long volumeSize, List<String> allowed) {
        this(limits, volumeSize, allowed, List.of());
    }

    /// Whether an entry of `egress` is an address or a range. The name of a namespace has no dot.
    public static boolean isRange(String entry) {
        return entry.contains(".") || entry.contains(":");
    }

    /// Ignores fields of later versions.
    ///
    /// @throws IllegalArgumentException if the body is malformed
    public static Quota parse(byte[] body) {
        if (!(JsonText.parse(new String(body, StandardCharsets.UTF_8)) instanceof Map<?, ?> object)) {
            throw new IllegalArgumentException("expected a JSON object");
        }
        Fields fields = Fields.lenient(object);
        Map<Resource, Long> limits = new HashMap<>();
        for (Resource resource : Resource.values()) {
            if (fields.has(resource.field)) {
                limits.put(resource, fields.whole(resource.field, 0, 0, Long.MAX_VALUE));
            }
        }
        return new Quota(
                limits,
                fields.whole(VOLUME_SIZE, DEFAULT_VOLUME_SIZE, 1, 1L << 46),
                fields.texts("allowed", MOST_ALLOWED),
                fields.texts("egress", MOST_ALLOWED));
    }

    public byte[] toBytes() {
        Map<String, Object> fields = new TreeMap<>(Map.of(VOLUME_SIZE, volumeSize, "allowed", allowed));
        if (!egress.isEmpty()) {
            fields.put("egress", egress);
        }
        limits.forEach((resource, limit) -> fields.put(resource.field, limit));
        return Json.write(fields).getBytes(StandardCharsets.UTF_8);
    }
}
