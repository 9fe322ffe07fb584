package network.mycelium.mycorrhiza.provider.mesh.info;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings `network.mycelium.info`. A change applies at once.
@ObjectClassDefinition(name = "Packets")
@interface InfoConfig {
    @AttributeDefinition(
            description = "Download and pin the content of each knowledge record that arrives, whatever its size")
    boolean auto_pin() default false;

    @AttributeDefinition(
            description = "MiB of stored packets. Knowledge records, documents and polls have the same amount again",
            min = "1",
            max = "256")
    int retention_mib() default 16;
}
