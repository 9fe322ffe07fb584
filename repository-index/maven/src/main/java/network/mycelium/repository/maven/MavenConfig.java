package network.mycelium.repository.maven;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.repository.maven`; they apply from the next command on.
@ObjectClassDefinition(name = "Maven")
@interface MavenConfig {
    String PID = "network.mycelium.repository.maven";

    @AttributeDefinition(
            description =
                    "Absolute path of Maven's settings.xml; empty: .m2/settings.xml of the node's user, if it exists")
    String settings() default "";
}
