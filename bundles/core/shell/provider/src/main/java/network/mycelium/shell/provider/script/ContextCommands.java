package network.mycelium.shell.provider.script;

import org.apache.felix.service.command.Descriptor;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// The methods of the bundle context that Gogo's profile offers as commands. `${.context}` has all others.
@Component(
        service = ContextCommands.class,
        property = {
            "osgi.command.scope=context",
            "osgi.command.function=bundle",
            "osgi.command.function=bundles",
            "osgi.command.function=property",
            "osgi.command.function=service",
            "osgi.command.function=servicereference",
            "osgi.command.function=servicereferences"
        })
public final class ContextCommands {
    private final BundleContext context;

    @Activate
    public ContextCommands(BundleContext context) {
        // The system bundle sees the services of every class space.
        this.context = context.getBundle(0).getBundleContext();
    }

    @Descriptor("return a bundle")
    public Bundle bundle(@Descriptor("id, symbolic name or location") Bundle bundle) {
        return bundle;
    }

    @Descriptor("return all bundles")
    public Bundle[] bundles() {
        return context.getBundles();
    }

    @Descriptor("return a framework or system property")
    public String property(@Descriptor("name") String name) {
        return context.getProperty(name);
    }

    @Descriptor("return a service object")
    public Object service(@Descriptor("reference, service id or pid") ServiceReference<?> reference) {
        return context.getService(reference);
    }

    @Descriptor("return the reference of the highest ranked service")
    public ServiceReference<?> servicereference(@Descriptor("interface") String type) {
        return context.getServiceReference(type);
    }

    @Descriptor("return the references of services")
    public ServiceReference<?>[] servicereferences(
            @Descriptor("interface, or null") String type, @Descriptor("filter, or null") String filter)
            throws InvalidSyntaxException {
        return context.getAllServiceReferences(type, filter);
    }
}
