package network.mycelium.component.provider.framework;

import org.osgi.resource.Resource;

/// Whether a bundle declares that two of its versions can run at the same time. OSGi updates a bundle by stopping it
/// and starting it again, so others may hold a port or a unique name, or undo in `stop` what the successor set up.
public final class Overlap {
    private static final String UPDATE = "mycelium.update";

    private Overlap() {}

    /// By the capability `mycelium.component`, or `mycelium.update=start-first`.
    public static boolean isDeclaredBy(Resource bundle) {
        return !bundle.getCapabilities("mycelium.component").isEmpty()
                || bundle.getCapabilities(UPDATE).stream()
                        .anyMatch(
                                one -> "start-first".equals(one.getAttributes().get(UPDATE)));
    }
}
