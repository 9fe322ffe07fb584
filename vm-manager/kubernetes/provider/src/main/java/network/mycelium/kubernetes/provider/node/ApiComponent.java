package network.mycelium.kubernetes.provider.node;

import java.time.Clock;
import java.util.UUID;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.store.ObjectStore;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Registers [ObjectApi].
@Component(
        immediate = true,
        service = {})
public final class ApiComponent {
    private final ServiceRegistration<ObjectApi> registration;

    @Activate
    public ApiComponent(BundleContext context, @Reference ObjectStore store, @Reference WritePolicy policy) {
        var api = new ObjectApi(store, policy, Clock.systemUTC(), UUID::randomUUID);
        registration = context.registerService(ObjectApi.class, api, null);
    }

    @Deactivate
    void close() {
        registration.unregister();
    }
}
