package network.mycelium.trust.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.trust`; they hold at once.
@ObjectClassDefinition(name = "Trust")
@interface TrustConfig {
    @AttributeDefinition(
            description =
                    "Minimum trust (lower bound) of a publisher whose components may be loaded, as PATTERN=BOUND, such as bft*=0.6 or *=0.2. The longest matching pattern applies. Without a match there is no minimum"
                            + " (format: name=fraction)")
    String[] publishers() default {};
}
