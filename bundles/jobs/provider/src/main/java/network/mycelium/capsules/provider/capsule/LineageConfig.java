package network.mycelium.capsules.provider.capsule;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings `network.mycelium.lineage`. A change applies at once, except that of the quota.
@ObjectClassDefinition(name = "Lineage")
@interface LineageConfig {
    @AttributeDefinition(
            description =
                    "Number of members from which this node downloads all capsules. With 0 it downloads only those"
                            + " that it needs",
            min = "0",
            max = "1000")
    int sync_peers() default 8;

    @AttributeDefinition(description = "Seconds between two syncs with these members", min = "1", max = "86400")
    int sync_interval_seconds() default 300;

    @AttributeDefinition(
            description = "Disk space for capsules, in MiB. The node reserves it. A change applies after a restart",
            min = "1")
    int quota_mib() default 1024;
}
