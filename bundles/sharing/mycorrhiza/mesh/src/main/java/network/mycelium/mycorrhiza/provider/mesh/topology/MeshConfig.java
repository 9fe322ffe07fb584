package network.mycelium.mycorrhiza.provider.mesh.topology;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/// The settings of `network.mycelium.mesh`. A change applies at once.
@ObjectClassDefinition(name = "Mesh")
@interface MeshConfig {
    @AttributeDefinition(
            description = "The node type, which presets links, max.connections, link.bandwidth and specializations",
            options = {
                @Option(label = "genesis_hive", value = "genesis_hive"),
                @Option(label = "resource_broker", value = "resource_broker"),
                @Option(label = "information_hub", value = "information_hub"),
                @Option(label = "edge_sensor", value = "edge_sensor"),
                @Option(label = "backup_vault", value = "backup_vault"),
                @Option(label = "bridge_node", value = "bridge_node")
            })
    String type() default "genesis_hive";

    @AttributeDefinition(description = "The node's region. Empty uses the member's label region")
    String region() default "";

    @AttributeDefinition(description = "The node's datacenter. Empty uses the member's label datacenter")
    String datacenter() default "";

    @AttributeDefinition(description = "The most CPUs that the card states. 0 states all", min = "0", max = "1000000")
    int cpu_capacity() default 0;

    @AttributeDefinition(description = "The most memory that the card states (format: size | auto)")
    String memory_capacity() default "auto";

    @AttributeDefinition(description = "The most disk space that the card states (format: size | auto)")
    String knowledge_capacity() default "auto";

    @AttributeDefinition(description = "The most links of this node. 0 uses the preset", min = "0", max = "128")
    int max_connections() default 0;

    @AttributeDefinition(description = "The links that this node opens itself. 0 uses the preset", min = "0", max = "4")
    int links() default 0;

    @AttributeDefinition(description = "The bytes per second that each link is rated for (format: size | auto)")
    String link_bandwidth() default "auto";

    @AttributeDefinition(description = "What the node is good at, at most 16 names. Empty uses the preset")
    String[] specializations() default {};

    @AttributeDefinition(description = "The interests that the card lists beside those of `info follow`")
    String[] interests() default {};

    @AttributeDefinition(description = "The least time between two cards of this node", min = "1", max = "3600")
    int card_seconds() default 30;
}
