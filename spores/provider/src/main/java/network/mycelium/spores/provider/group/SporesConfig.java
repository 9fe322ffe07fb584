package network.mycelium.spores.provider.group;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of the spores: `config/network.mycelium.spores.conf` in the node home.
@ObjectClassDefinition(name = "Spores")
@interface SporesConfig {
    String PID = "network.mycelium.spores";
    int MAX_GRACE = 24 * 3600;

    @AttributeDefinition(
            description =
                    "Seconds that a Raft member may be unreachable before another node replaces it; 1" + " to 86400",
            min = "1",
            max = "86400")
    int grace_seconds() default 60;

    @AttributeDefinition(
            description = "Seconds without a majority after which half of the members may continue alone,"
                    + " if the seed spore allows it; 1 to 86400",
            min = "1",
            max = "86400")
    int lost_seconds() default 30;

    @AttributeDefinition(
            description = "Milliseconds between two heartbeats of the Raft leader; set it alike on all members",
            min = "10",
            max = "10000")
    int heartbeat_millis() default 250;

    @AttributeDefinition(
            description = "Minimum milliseconds without a heartbeat before a Raft election. Measured delays lengthen it"
                    + " to at most 10000. It is at least two heartbeat intervals",
            min = "20",
            max = "60000")
    int election_timeout_millis() default 750;

    @AttributeDefinition(
            description = "The member label that names a failure domain, such as a building or a provider."
                    + " The Raft group is spread over its values")
    String place_label() default "site";

    /// For the latent spore, which reads it by itself.
    @AttributeDefinition(
            description = "Maximum number of member records that this node stores for service lookups. With"
                    + " 0, it queries other members",
            min = "0",
            max = "1000000")
    int records() default 10_000;
}
