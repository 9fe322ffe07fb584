package network.mycelium.node.provider;

import java.util.Objects;
import network.mycelium.node.status.StatusLine;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// The commit that the running core was built from. Other members show it with the version in `network nodes`.
@Component
public final class BuildLine implements StatusLine {
    private final String version;
    private final String build;

    @Activate
    public BuildLine(BundleContext context) {
        this.version = context.getProperty("mycelium.core.version");
        this.build = Objects.requireNonNullElse(context.getProperty("mycelium.core.build"), "unknown");
    }

    @Override
    public String name() {
        return "build";
    }

    @Override
    public Object value() {
        return build;
    }

    @Override
    public String report() {
        return version + "+" + build;
    }
}
