package network.mycelium.containers.provider.serve;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.containers.images.serve.Registry;
import network.mycelium.containers.images.serve.RegistryRequest;
import network.mycelium.containers.images.serve.RegistryServer;
import network.mycelium.containers.images.serve.Response;
import network.mycelium.containers.provider.ContainersConfig;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.image.ImportHold;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;

/// Lets docker, skopeo and crane of this machine push images into the network, if the settings name a port for that.
@Component(service = LocalRegistry.class, immediate = true, configurationPid = ContainersConfig.PID)
public final class LocalRegistry {
    private static final Logger LOG = System.getLogger(LocalRegistry.class.getName());

    private final Engine engine;
    private final ComponentManager manager;
    /// 0 for none; guarded by this, as its server.
    private int port;

    private Optional<RegistryServer> server = Optional.empty();

    @Activate
    public LocalRegistry(ContainersConfig config, @Reference Engine engine, @Reference ComponentManager manager) {
        this.manager = manager;
        this.engine = engine;
        modified(config);
    }

    @Modified
    public synchronized void modified(ContainersConfig config) {
        if (config.registry_port() != port) {
            deactivate();
            port = config.registry_port();
            server = port == 0 ? Optional.empty() : open();
        }
    }

    private Optional<RegistryServer> open() {
        try {
            Registry registry = engine.images().registry();
            return Optional.of(new RegistryServer(port, request -> held(request, registry.answer(request))));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Images cannot be pushed to port {0}: {1}", port, e.getMessage());
            return Optional.empty();
        }
    }

    private Response held(RegistryRequest request, Response response) {
        if (response.status() == 201 && request.path().contains("/manifests/")) {
            try {
                ImportHold.take(manager);
            } catch (ComponentException e) {
                LOG.log(Level.WARNING, "A pushed image is served only while containers is loaded: {0}", e.getMessage());
            }
        }
        return response;
    }

    @Deactivate
    public synchronized void deactivate() {
        server.ifPresent(RegistryServer::close);
    }
}
