package network.mycelium.identity.provider;

import network.mycelium.identity.core.swim.Timing;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/// Timeouts of failure detection: `config/network.mycelium.membership.conf` in the node home.
@ObjectClassDefinition(name = "Membership")
@interface MembershipConfig {
    String PID = "network.mycelium.membership";
    String ECO = "eco";
    int MIN_HEARTBEAT = 500;
    int MAX_HEARTBEAT = 10_000;
    int MAX_HEARTBEATS = 60;
    int MIN_DEAD = 2;
    int MAX_DEAD = 3600;

    @AttributeDefinition(
            description =
                    "Milliseconds between two heartbeats to a neighbour; must be equal on all members; 500 to 10000",
            min = "" + MIN_HEARTBEAT,
            max = "" + MAX_HEARTBEAT)
    int heartbeat_millis() default 1000;

    @AttributeDefinition(
            description = "Heartbeats that a member may miss before it is suspected, or more if its heartbeats"
                    + " have been late; 3 to 60",
            min = "" + Timing.MIN_HEARTBEATS,
            max = "" + MAX_HEARTBEATS)
    int suspect_heartbeats() default 3;

    @AttributeDefinition(
            description = "Seconds after which a suspected member is dead; up to three times as many if few neighbours"
                    + " confirm it; 2 to 3600",
            min = "" + MIN_DEAD,
            max = "" + MAX_DEAD)
    int dead_seconds() default 12;

    @AttributeDefinition(
            description =
                    "With eco, the node sends and receives a third of the heartbeats, and failures take up to twice as long to detect",
            options = {@Option(value = "normal"), @Option(value = ECO)})
    String power() default "normal";
}
