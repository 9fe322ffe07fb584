package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.SynchronousConfigurationListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Lets configurations follow a bundle through its updates. Configuration Admin binds a configuration to a bundle
/// location, and here each version has another one. So such a binding is replaced by the multi-location `?`.
@Component(service = SynchronousConfigurationListener.class, immediate = true)
public final class ConfigurationLocations implements SynchronousConfigurationListener {
    private static final Logger LOG = System.getLogger(ConfigurationLocations.class.getName());
    /// The locations of the bundles that the component manager installs begin with it.
    private static final String MANAGED = "mycelium:";

    private final BundleContext context;
    private final ConfigurationAdmin configurations;
    private final SynchronousBundleListener installs = this::bundleChanged;

    @Activate
    public ConfigurationLocations(BundleContext context, @Reference ConfigurationAdmin configurations) {
        this.context = context;
        this.configurations = configurations;
        context.addBundleListener(installs);
    }

    @Deactivate
    void deactivate() {
        context.removeBundleListener(installs);
    }

    @Override
    public void configurationEvent(ConfigurationEvent event) {
        if (event.getType() == ConfigurationEvent.CM_UPDATED) {
            unbind("(%s=%s*)".formatted(ConfigurationAdmin.SERVICE_BUNDLELOCATION, MANAGED));
        }
    }

    /// No filter matches a dynamic binding, which a configuration without a location gets from its first user.
    private void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.INSTALLED) {
            unbind(null);
        }
    }

    private void unbind(String filter) {
        try {
            Configuration[] found = configurations.listConfigurations(filter);
            for (Configuration configuration : found == null ? new Configuration[0] : found) {
                try {
                    if (String.valueOf(configuration.getBundleLocation()).startsWith(MANAGED)) {
                        configuration.setBundleLocation("?");
                    }
                } catch (IllegalStateException e) {
                    LOG.log(Level.DEBUG, "a configuration was deleted meanwhile", e);
                }
            }
        } catch (IOException | InvalidSyntaxException e) {
            LOG.log(Level.ERROR, "configurations cannot be listed; an updated bundle may not receive its own", e);
        }
    }
}
