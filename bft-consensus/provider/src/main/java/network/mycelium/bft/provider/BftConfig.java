package network.mycelium.bft.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of a validator: `config/network.mycelium.bft.conf` in the node home.
@ObjectClassDefinition(name = "Consensus")
@interface BftConfig {
    String PID = "network.mycelium.bft";

    @AttributeDefinition(
            description = "Kinds of statement that this validator approves automatically when an operator"
                    + " proposes them, such as directive. If empty, its operator votes on each proposal"
                    + " (bft vote)")
    String[] approve() default {};

    @AttributeDefinition(
            description = "Minimum trust in the proposer for automatic approval, as the lower bound in"
                    + " `trust list`, such as 0.4. Below it, the operator votes. A value above 0"
                    + " requires the component trust",
            min = "0",
            max = "1")
    double approve_trust() default 0;

    @AttributeDefinition(
            description = "Whether this validator proposes and approves the exclusion of validators that"
                    + " provably equivocated")
    boolean exclude_liars() default true;
}
