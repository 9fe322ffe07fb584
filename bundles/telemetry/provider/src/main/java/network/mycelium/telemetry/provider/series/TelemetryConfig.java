package network.mycelium.telemetry.provider.series;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings `network.mycelium.telemetry`. A change restarts the component's services, and loses no sample.
@ObjectClassDefinition(name = "Telemetry")
@interface TelemetryConfig {
    @AttributeDefinition(
            description = "Seconds between two readings of the node's metrics, and between two updates of a replica",
            min = "1",
            max = "120")
    int interval_seconds() default 10;

    @AttributeDefinition(description = "Days for which samples are kept", min = "1", max = "3650")
    int retention_days() default 15;

    @AttributeDefinition(
            description =
                    "Disk space for this node's series, in MiB. Replicas of other members can take the same again",
            min = "16")
    int quota_mib() default 256;

    @AttributeDefinition(description = "Maximum number of active series of this node", min = "100", max = "10000000")
    int max_series() default 10_000;

    @AttributeDefinition(description = "Seconds after which a query is stopped", min = "1", max = "3600")
    int query_timeout_seconds() default 30;

    @AttributeDefinition(description = "Maximum number of samples that a query holds in memory", min = "1000")
    int query_max_samples() default 2_000_000;
}
