package network.mycelium.mycorrhiza.provider.simulate;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.simulate`. A change applies to the next simulation.
@ObjectClassDefinition(name = "Simulations")
@interface SimulateConfig {
    @AttributeDefinition(description = "Seconds after which a simulation is cancelled", min = "1", max = "86400")
    int timeout_seconds() default 300;
}
