package network.mycelium.mycorrhiza.provider.market;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.market`. Changes apply at once.
@ObjectClassDefinition(name = "Market")
@interface MarketConfig {
    String PID = "network.mycelium.market";

    @AttributeDefinition(
            description = "CPUs to share. Any shared amount makes the settings define the offer",
            min = "0")
    double share_cpus() default 0;

    @AttributeDefinition(description = "Memory to share, with a unit (format: size)")
    String share_memory() default "0";

    @AttributeDefinition(description = "Disk space to share, with a unit (format: size)")
    String share_disk() default "0";

    @AttributeDefinition(description = "GPUs to share", min = "0")
    int share_gpus() default 0;

    @AttributeDefinition(description = "Job slots to share", min = "0")
    int share_slots() default 0;

    @AttributeDefinition(description = "Price of the offer; 1 is usual and 0 is free", min = "0", max = "1000")
    double share_price() default 1;

    @AttributeDefinition(description = "Hours of the offer in the host's time zone, such as 19:00-07:00")
    String share_hours() default "always";

    @AttributeDefinition(description = "Whether to share only while other programs use little CPU time")
    boolean share_when_idle() default false;

    @AttributeDefinition(description = "Whether to share only on mains power")
    boolean share_not_on_battery() default false;

    @AttributeDefinition(description = "Labels of the offer, each NAME=VALUE")
    String[] share_labels() default {};

    @AttributeDefinition(description = "Region of the offer")
    String share_region() default "";

    @AttributeDefinition(description = "CPUs that other programs may use on a host that counts as idle", min = "0")
    double idle_cpus() default 0.5;

    @AttributeDefinition(description = "Seconds that a busy host stays idle before it shares again", min = "0")
    int idle_seconds() default 60;

    @AttributeDefinition(description = "Whether this node is a preferred broker, as a node of type resource_broker is")
    boolean broker() default false;

    @AttributeDefinition(
            description = "Whether members with the same inviter share one fair share. The broker's value applies")
    boolean group_by_inviter() default false;

    @AttributeDefinition(
            description = "Trust score below which requests avoid a provider. It requires the component trust",
            min = "0",
            max = "1")
    double min_trust() default 0.3;
}
