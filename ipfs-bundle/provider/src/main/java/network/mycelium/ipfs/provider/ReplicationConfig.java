package network.mycelium.ipfs.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of replicas: `config/network.mycelium.ipfs.replicas.conf` in the node home.
@ObjectClassDefinition(name = "Replicas of content")
@interface ReplicationConfig {
    String PID = "network.mycelium.ipfs.replicas";

    @AttributeDefinition(
            description = "Default storage class of this node's pins; off disables their replication (format: critical"
                    + " | sensitive | standard | public | off)")
    String storage_class() default "standard";

    @AttributeDefinition(
            description = "Percentage of the block quota that replicas of other members' pins may use",
            min = "0",
            max = "100")
    int percent() default 50;

    @AttributeDefinition(
            description = "Strategy for replicas beyond the minimum. Use the same value on all nodes (format: adaptive"
                    + " | periodic | demand_based | full | geographical | load_balanced | hybrid)")
    String strategy() default "adaptive";

    @AttributeDefinition(
            description = "Which nodes are preferred for replicas; empty uses the strategy's default. Use the same"
                    + " value on all nodes (format: even | hierarchy_aware | geographic_distribution |"
                    + " trust_diversification | performance_optimized | emptiest | regions_by_space)")
    String layout() default "";

    @AttributeDefinition(
            description =
                    "Minimum threat level, which adds 0, 2, 3 or 5 replicas (format: none | raised | high | severe)")
    String threat() default "none";
}
