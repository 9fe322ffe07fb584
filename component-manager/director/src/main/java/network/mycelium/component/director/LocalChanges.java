package network.mycelium.component.director;

import network.mycelium.component.ComponentListener;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleListener;
import org.osgi.framework.ServiceRegistration;

/// Reports each change of this node's components, bundles, services and connections, from any thread.
final class LocalChanges implements ConnectionListener, AutoCloseable {
    private final BundleContext context;
    private final Runnable listener;
    private final AllServiceListener services;
    private final BundleListener bundles;
    private final ServiceRegistration<ComponentListener> components;
    private final AutoCloseable connections;

    /// @param listener must not block
    LocalChanges(BundleContext context, Host host, Runnable listener) {
        this.context = context;
        this.listener = listener;
        this.services = _ -> listener.run();
        this.bundles = _ -> listener.run();
        this.components = context.registerService(ComponentListener.class, _ -> listener.run(), null);
        this.connections = host.listen(this);
        context.addServiceListener(services);
        context.addBundleListener(bundles);
    }

    @Override
    public void connected(Connection connection) {
        listener.run();
    }

    @Override
    public void disconnected(Connection connection) {
        listener.run();
    }

    @Override
    public void close() throws Exception {
        context.removeServiceListener(services);
        context.removeBundleListener(bundles);
        components.unregister();
        connections.close();
    }
}
