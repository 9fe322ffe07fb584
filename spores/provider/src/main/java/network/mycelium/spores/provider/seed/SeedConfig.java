package network.mycelium.spores.provider.seed;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of who writes seed spores; they hold at once. Where they are kept is the network's: `spore seed add`.
@ObjectClassDefinition(name = "Seed spores")
@interface SeedConfig {
    String PID = "network.mycelium.spores.seed";

    @AttributeDefinition(
            description = "Values of the Authorization header for uploading a seed spore to web servers,"
                    + " each as HOST VALUE, such as: example.com Bearer 1234")
    String[] credentials() default {};
}
