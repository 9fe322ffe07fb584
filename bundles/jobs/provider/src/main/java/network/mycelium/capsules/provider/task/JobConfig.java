package network.mycelium.capsules.provider.task;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings `network.mycelium.jobs`. A change applies at once.
@ObjectClassDefinition(name = "Jobs")
public @interface JobConfig {
    String PID = "network.mycelium.jobs";

    @AttributeDefinition(
            description = "Run this node's tasks here if too few members share capacity, and to settle a mismatch")
    boolean run_locally() default true;

    @AttributeDefinition(
            description = "Let members with standard access run images on this node. The default requires full access")
    boolean images_for_standard_access() default false;

    @AttributeDefinition(
            description = "Trust score below which a member neither runs this node's tasks nor has its tasks run here",
            min = "0",
            max = "1")
    double min_trust() default 0.3;

    @AttributeDefinition(
            description = "Hours for which a job that has ended stays, with its inputs and outputs pinned",
            min = "1",
            max = "87600")
    int history_hours() default 168;

    @AttributeDefinition(description = "Number of jobs that stay after they have ended", min = "1", max = "100000")
    int history_jobs() default 1000;
}
