package network.mycelium.shell.provider;

import org.apache.felix.gogo.jline.Converters;
import org.apache.felix.service.command.Converter;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// Gogo's converters: they find a bundle by id, name or location and a service by id or pid, and format both.
@Component(service = Converter.class)
public final class BundleConverter extends Converters {
    @Activate
    public BundleConverter(BundleContext context) {
        super(context.getBundle(0).getBundleContext());
    }
}
