package network.mycelium.trust.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.trust`; they hold at once.
@ObjectClassDefinition(name = "Trust")
@interface TrustConfig {
    @AttributeDefinition(
            description =
                    "What the lower bound of a publisher must be for its components to be loaded: PATTERN=BOUND, such as bft*=0.6 or *=0.2; the longest pattern that fits counts; none: no bound"
                            + " (format: name=fraction)")
    String[] publishers() default {};
}
