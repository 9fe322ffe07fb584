package network.mycelium.containers.provider.run;

import java.util.Map;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// A deployment of this node, as long as the network has it here: one component for each configuration.
@Component(
        configurationPid = DeploymentConfig.PID,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        property = "mycelium.configuration=optional")
@Designate(ocd = DeploymentConfig.class, factory = true)
public final class DeployedContainer {
    private final LocalDeployments deployments;
    private final JobHost jobs;
    private final String instance;

    @Activate
    public DeployedContainer(
            DeploymentConfig config,
            Map<String, Object> properties,
            @Reference LocalDeployments deployments,
            @Reference JobHost jobs) {
        String pid = String.valueOf(properties.get(Constants.SERVICE_PID));
        this.deployments = deployments;
        this.instance = pid.substring(pid.indexOf('~') + 1);
        this.jobs = jobs;
        modified(config);
    }

    @Modified
    public void modified(DeploymentConfig config) {
        if (jobs.want(instance, config.document())) {
            deployments.drop(instance);
        } else {
            deployments.want(instance, config.document(), config.mycelium_replicas());
        }
    }

    @Deactivate
    public void deactivate() {
        jobs.drop(instance);
        deployments.drop(instance);
    }
}
