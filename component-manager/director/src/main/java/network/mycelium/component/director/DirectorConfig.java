package network.mycelium.component.director;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of the director: `config/network.mycelium.component.director.conf` in the node home.
@ObjectClassDefinition(name = "Director")
@interface DirectorConfig {
    String PID = "network.mycelium.component.director";

    int MAX_PATIENCE = 3600;
    int MAX_ALONE = 24 * 3600;

    @AttributeDefinition(
            description = "Former name of failover.seconds, used if that is not set",
            min = "0",
            max = "3600")
    int patience_seconds() default 5;

    @AttributeDefinition(
            description = "Seconds until the components of an unreachable member are rescheduled, and until they"
                    + " return to it; a member whose heartbeats have been late gets more; -1 uses patience.seconds",
            min = "-1",
            max = "3600")
    int failover_seconds() default -1;

    @AttributeDefinition(
            description = "Seconds that a booting node waits for a member before it schedules alone; 0 to 86400",
            min = "0",
            max = "86400")
    int alone_seconds() default 30;

    @AttributeDefinition(
            description = "Percent of the host's memory that instances, such as containers, may reserve; 0 disables"
                    + " instances on this node",
            min = "0",
            max = "100")
    int instance_memory_percent() default 80;

    @AttributeDefinition(
            description = "Devices for instances that this node does not detect, each KIND=COUNT, as fpga=2;"
                    + " gpu=0 hides the detected GPUs (format: name=count)")
    String[] instance_devices() default {};
}
