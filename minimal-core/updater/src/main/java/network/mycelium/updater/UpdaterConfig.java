package network.mycelium.updater;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/// The settings of `network.mycelium.updater`.
@ObjectClassDefinition(name = "updater")
@interface UpdaterConfig {
    String PID = "network.mycelium.updater";

    @AttributeDefinition(
            description = "Whether this node installs distributions; auto means unless a package manager installed it",
            options = {
                @Option(label = "auto", value = "auto"),
                @Option(label = "true", value = "true"),
                @Option(label = "false", value = "false")
            })
    String enabled() default "auto";

    @AttributeDefinition(
            description = "Seconds for which a new distribution must be healthy to pass its trial",
            min = "0",
            max = "86400")
    int trial_seconds() default 60;

    @AttributeDefinition(
            description = "Seconds that a new distribution has in addition, to boot and become healthy",
            min = "1",
            max = "86400")
    int start_timeout_seconds() default 600;
}
