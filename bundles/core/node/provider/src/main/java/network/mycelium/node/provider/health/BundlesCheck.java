package network.mycelium.node.provider.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import network.mycelium.node.health.HealthCheck;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;

/// Whether all bundles run. One that does not brings no checks of its own.
final class BundlesCheck implements HealthCheck {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final String COMPONENT_LOCATION = "mycelium:";

    private final BundleContext context;
    private final LongSupplier nanos;
    /// When this check first saw each bundle starting or stopping. Guarded by this.
    private Map<Bundle, Long> starting = Map.of();

    BundlesCheck(BundleContext context, LongSupplier nanos) {
        this.context = context;
        this.nanos = nanos;
    }

    @Override
    public String name() {
        return "bundles";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        Bundle[] all = context.getBundles();
        if (isBooting(context)) {
            problems.add(new Problem(
                    "the node is still starting: %d of %d bundles run"
                            .formatted(
                                    Arrays.stream(all)
                                            .filter(one -> one.getState() == Bundle.ACTIVE)
                                            .count(),
                                    all.length),
                    "wait, then run `node health` again"));
        } else {
            stopped(all)
                    .forEach(bundle -> problems.add(new Problem(
                            "the bundle %s %s does not run".formatted(bundle.getSymbolicName(), bundle.getVersion()),
                            "see `node log --level ERROR` for why, then `node restart`")));
        }
        stuck(all)
                .forEach(bundle -> problems.add(new Problem(
                        "the bundle %s %s has been %s for more than %d seconds"
                                .formatted(
                                        bundle.getSymbolicName(),
                                        bundle.getVersion(),
                                        bundle.getState() == Bundle.STOPPING ? "stopping" : "starting",
                                        START_TIMEOUT.toSeconds()),
                        "see `node log --level WARNING` for what it waits for, then `node restart`")));
        return new Finding(all.length + " installed", problems);
    }

    static boolean isBooting(BundleContext context) {
        return context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STARTING;
    }

    /// The component manager installs and starts the bundles of components one by one, and reports on them itself.
    private static List<Bundle> stopped(Bundle[] all) {
        return Arrays.stream(all)
                .filter(bundle -> bundle.getHeaders("").get(Constants.FRAGMENT_HOST) == null)
                .filter(bundle ->
                        !runs(bundle.getState()) && !bundle.getLocation().startsWith(COMPONENT_LOCATION))
                .toList();
    }

    /// A bundle with lazy activation stays in STARTING until one of its classes is loaded.
    private synchronized List<Bundle> stuck(Bundle[] all) {
        long now = nanos.getAsLong();
        Map<Bundle, Long> since = new HashMap<>();
        for (Bundle bundle : all) {
            boolean eager = bundle.getHeaders("").get(Constants.BUNDLE_ACTIVATIONPOLICY) == null;
            boolean changing = bundle.getState() == Bundle.STOPPING || (bundle.getState() == Bundle.STARTING && eager);
            if (changing && bundle.getBundleId() != Constants.SYSTEM_BUNDLE_ID) {
                since.put(bundle, starting.getOrDefault(bundle, now));
            }
        }
        starting = since;
        return since.keySet().stream()
                .filter(bundle -> now - since.get(bundle) > START_TIMEOUT.toNanos())
                .toList();
    }

    private static boolean runs(int state) {
        return (state & (Bundle.ACTIVE | Bundle.STARTING)) != 0;
    }
}
