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

    @AttributeDefinition(
            description = "Version of Karaf whose features files define what no source does; off: none are searched")
    String karaf_version() default "4.4.8";
}
