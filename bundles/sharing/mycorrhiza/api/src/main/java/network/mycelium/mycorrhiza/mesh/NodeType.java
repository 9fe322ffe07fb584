package network.mycelium.mycorrhiza.mesh;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// What a node is for. A type is a preset: it gives the defaults of the settings of the node's card.
public enum NodeType {
    /// A general node that computes and stores. The default.
    GENESIS_HIVE(64, 4, 8 << 20, List.of("compute")),
    /// A node that matches requests with offers.
    RESOURCE_BROKER(96, 4, 8 << 20, List.of("market")),
    /// A node with many links that collects and forwards information.
    INFORMATION_HUB(128, 4, 16 << 20, List.of("knowledge")),
    /// A small device with few and slow links.
    EDGE_SENSOR(8, 2, 256 << 10, List.of("sensing")),
    /// A node that stores data.
    BACKUP_VAULT(16, 3, 8 << 20, List.of("storage")),
    /// A node that joins regions. It prefers links to other regions.
    BRIDGE_NODE(64, 4, 16 << 20, List.of("routing"));

    private final int maxConnections;
    private final int links;
    private final long bandwidth;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> specializations;

    NodeType(int maxConnections, int links, long bandwidth, List<String> specializations) {
        this.maxConnections = maxConnections;
        this.links = links;
        this.bandwidth = bandwidth;
        this.specializations = specializations;
    }

    /// The most links of such a node, whichever end opened them.
    public int maxConnections() {
        return maxConnections;
    }

    /// The links that such a node opens itself.
    public int links() {
        return links;
    }

    /// The bytes per second that each link is rated for.
    public long bandwidth() {
        return bandwidth;
    }

    /// What such a node is good at.
    public List<String> specializations() {
        return specializations;
    }

    /// The name in settings and JSON, such as `genesis_hive`.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The type with this [#text].
    ///
    /// @throws IllegalArgumentException if there is none
    public static NodeType parse(String text) {
        List<String> names = Arrays.stream(values()).map(NodeType::text).toList();
        if (!names.contains(text)) {
            throw new IllegalArgumentException(
                    "Invalid node type \"%s\": expected one of %s".formatted(text, String.join(", ", names)));
        }
        return values()[names.indexOf(text)];
    }
}
