package network.mycelium.component.director.fence;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of fencing leases: `config/network.mycelium.fencing.conf` in the node home.
@ObjectClassDefinition(name = "Fencing")
@interface FencingConfig {
    String PID = "network.mycelium.fencing";
    /// Renewals are due every sixth of a term, and are checked once a second.
    int MIN_TERM = 6;

    int MAX_TERM = 600;

    @AttributeDefinition(
            description = "Seconds after which a fencing lease that is not renewed goes to another node, up to three"
                    + " times as long while the primary spore is slow; must be equal"
                    + " on all members; change it only while nothing is directed with --once; 6 to 600",
            min = "" + MIN_TERM,
            max = "" + MAX_TERM)
    int term_seconds() default 15;
}
