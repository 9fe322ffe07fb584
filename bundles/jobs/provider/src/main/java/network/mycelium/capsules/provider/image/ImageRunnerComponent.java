package network.mycelium.capsules.provider.image;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Program;
import network.mycelium.containers.run.ContainerRunner;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Registers an [ImageRunner] while the component `containers` is loaded. A mandatory reference would load that
/// component on every node that loads `jobs`.
@Component(service = {})
public final class ImageRunnerComponent {
    private final BundleContext context;
    private final Map<ContainerRunner, ServiceRegistration<JobRunner>> registrations = new ConcurrentHashMap<>();

    @Activate
    public ImageRunnerComponent(BundleContext context) {
        this.context = context;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addContainers(ContainerRunner containers) {
        var properties = FrameworkUtil.asDictionary(Map.of(JobRunner.KIND, Program.IMAGE));
        registrations.put(
                containers, context.registerService(JobRunner.class, new ImageRunner(containers), properties));
    }

    void removeContainers(ContainerRunner containers) {
        registrations.remove(containers).unregister();
    }
}
