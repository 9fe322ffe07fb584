package network.mycelium.ram.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of replicated guests: `config/network.mycelium.ram.conf` in the node home.
@ObjectClassDefinition(name = "Distributed RAM")
@interface RamConfig {
    String PID = "network.mycelium.ram";
    int FAILURE_TIMEOUT_MILLIS = 400;

    @AttributeDefinition(
            description = "Milliseconds between two checkpoints of a VM. Its output is buffered for about as long, and"
                    + " each checkpoint pauses it for some milliseconds",
            min = "10",
            max = "10000")
    int interval() default 100;

    @AttributeDefinition(
            description = "How a VM is throttled when replication falls behind: linear FROM MOST, exponential FROM"
                    + " MOST EXPONENT, or custom FROM MOST X Y X Y ...; empty: chosen for the link")
    String throttle() default "";

    @AttributeDefinition(
            description = "Least milliseconds without a response after which the standby takes over a VM. Slow"
                    + " responses and pauses of the host extend that to up to 3 s. Use the same value on all nodes",
            min = "100",
            max = "10000")
    int failure_timeout_millis() default FAILURE_TIMEOUT_MILLIS;
}
