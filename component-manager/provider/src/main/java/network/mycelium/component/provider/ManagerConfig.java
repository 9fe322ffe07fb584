package network.mycelium.component.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of the component manager: `config/network.mycelium.component.conf` in the node home.
@ObjectClassDefinition(name = "Component manager")
public @interface ManagerConfig {
    String PID = "network.mycelium.component";

    @AttributeDefinition(description = "Milliseconds that a bundle may start without progress", min = "0")
    long start_timeout_millis() default 60_000;

    @AttributeDefinition(description = "Milliseconds that a bundle may stop without progress", min = "0")
    long stop_timeout_millis() default 15_000;

    @AttributeDefinition(description = "Former name of stop.grace.millis, used if that is not set", min = "0")
    long stop_patience_millis() default 30_000;

    @AttributeDefinition(
            description = "Milliseconds that a bundle waits for its predecessor to stop before it starts beside it;"
                    + " -1 uses stop.patience.millis",
            min = "-1")
    long stop_grace_millis() default -1;

    @AttributeDefinition(description = "Milliseconds that fetching each MiB of a bundle may take", min = "0")
    long fetch_timeout_millis() default 600_000;

    @AttributeDefinition(
            description = "Milliseconds without progress until a component's services and health checks must be up",
            min = "0")
    long ready_timeout_millis() default 30_000;

    @AttributeDefinition(description = "Former name of command.wait.millis, used if that is not set", min = "0")
    long command_patience_millis() default 10_000;

    @AttributeDefinition(
            description =
                    "Milliseconds that a command waits for its component to load; -1 uses command.patience.millis",
            min = "-1")
    long command_wait_millis() default -1;

    @AttributeDefinition(description = "Milliseconds that a component stays loaded after its last lease", min = "0")
    long linger_millis() default 60_000;

    @AttributeDefinition(description = "Milliseconds between health checks of the components", min = "0")
    long health_interval_millis() default 5_000;

    @AttributeDefinition(
            description = "Milliseconds before the first restart of a failed component; doubled each time",
            min = "0")
    long restart_delay_millis() default 200;

    @AttributeDefinition(
            description = "Restarts before it falls back to its previous version, or is quarantined",
            min = "0")
    int max_restarts() default 3;

    @AttributeDefinition(description = "Milliseconds of health after which earlier restarts are forgotten", min = "0")
    long stable_millis() default 60_000;

    @AttributeDefinition(
            description = "Percent of the heap in use above which idle components are unloaded",
            min = "0",
            max = "100")
    int heap_soft_limit_percent() default 80;
}
