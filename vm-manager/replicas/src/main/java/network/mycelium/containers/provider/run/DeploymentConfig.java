package network.mycelium.containers.provider.run;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// One deployment that runs on this node: `PID~NAME`, set by the network where it places a container of it.
@ObjectClassDefinition(name = "Deployment")
@interface DeploymentConfig {
    String PID = "network.mycelium.containers.deployment";

    @AttributeDefinition(description = "What runs, as JSON; `mycelium deploy` makes it")
    String document();

    @AttributeDefinition(description = "Whether selected nodes without a replica load the component to publish ports")
    boolean loadOnSelectedNodes() default false;

    @AttributeDefinition(description = "Number of replicas on this node; set by the scheduler", min = "1")
    int mycelium_replicas() default 1;
}
