package network.mycelium.capsules.provider.capsule;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings `network.mycelium.lineage`. A change applies at once.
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
}
