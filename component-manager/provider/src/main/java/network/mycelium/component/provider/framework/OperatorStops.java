package network.mycelium.component.provider.framework;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleEvent;

/// The bundles that an operator has stopped in the shell, until they start again. Thread-safe.
///
/// The framework does not say who stops a bundle, but it calls synchronous listeners on the caller's thread. The
/// component
/// manager stops bundles on threads of its own, so a Gogo frame on the stack means a command such as `felix:stop`.
public final class OperatorStops {
    private static final String GOGO = "org.apache.felix.gogo.";

    private final Set<Long> stopped = ConcurrentHashMap.newKeySet();

    public void bundleChanged(BundleEvent event) {
        long id = event.getBundle().getBundleId();
        switch (event.getType()) {
            case BundleEvent.STOPPING -> {
                if (StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getClassName().startsWith(GOGO)))) {
                    stopped.add(id);
                }
            }
            case BundleEvent.STARTED, BundleEvent.LAZY_ACTIVATION, BundleEvent.UNINSTALLED -> stopped.remove(id);
            default -> {}
        }
    }

    public boolean contains(Bundle bundle) {
        return stopped.contains(bundle.getBundleId());
    }
}
