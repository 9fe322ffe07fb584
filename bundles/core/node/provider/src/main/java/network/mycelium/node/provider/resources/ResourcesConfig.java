package network.mycelium.node.provider.resources;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.node.resources`: what bundles may reserve of this machine. They hold at once.
@ObjectClassDefinition(name = "resources")
@interface ResourcesConfig {
    @AttributeDefinition(
            description = "Memory beside the node's heap; -1 takes three quarters of the machine's, without the heap",
            min = "-1")
    long memory_bytes() default -1;

    @AttributeDefinition(
            description = "Disk; -1 takes nine tenths of what is free, and what the node keeps in data/",
            min = "-1")
    long disk_bytes() default -1;

    @AttributeDefinition(description = "Number of CPUs; -1 uses `processors`", min = "-1")
    int cpus() default -1;

    @AttributeDefinition(description = "Older name of cpus; -1 takes all CPUs", min = "-1")
    int processors() default -1;

    @AttributeDefinition(description = "Devices of GPUs, such as /dev/dri/renderD128; auto takes those that there are")
    String[] gpus() default {"auto"};
}
