package network.mycelium.ipfs.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of replicas: `config/network.mycelium.ipfs.replicas.conf` in the node home.
@ObjectClassDefinition(name = "Replicas of content")
@interface ReplicationConfig {
    String PID = "network.mycelium.ipfs.replicas";

    @AttributeDefinition(
            description = "How much the pins of this node matter, unless one is told otherwise; off if no others should"
                    + " keep them (format: critical | sensitive | standard | public | off)")
    String storage_class() default "standard";

    @AttributeDefinition(
            description = "Percent of the blocks' quota that replicas for others may take",
            min = "0",
            max = "100")
    int percent() default 50;

    @AttributeDefinition(
            description = "How many replicas there are beyond the least. Set it alike on all nodes (format: adaptive"
                    + " | periodic | demand_based | full | geographical | load_balanced | hybrid)")
    String strategy() default "adaptive";

    @AttributeDefinition(
            description = "Which nodes are preferred; empty for what the strategy says. Set it alike on all nodes"
                    + " (format: even | hierarchy_aware | geographic_distribution | trust_diversification"
                    + " | performance_optimized | emptiest | regions_by_space)")
    String layout() default "";

    @AttributeDefinition(
            description = "How threatened the network is at least, for 0, 2, 3 or 5 replicas more"
                    + " (format: none | raised | high | severe)")
    String threat() default "none";
}
