package network.mycelium.node.provider.health;

import java.time.Duration;
import java.util.ArrayList;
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

    private final BundleContext context;
    private final LongSupplier nanos;
    /// When this check first saw each bundle starting. Guarded by this.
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
        for (Bundle bundle : all) {
            boolean fragment = bundle.getHeaders("").get(Constants.FRAGMENT_HOST) != null;
            if (!fragment && !runs(bundle.getState())) {
                problems.add(new Problem(
                        "the bundle %s %s does not run".formatted(bundle.getSymbolicName(), bundle.getVersion()),
                        "see `node log --level ERROR` for why, then `node restart`"));
            }
        }
        stuck(all)
                .forEach(bundle -> problems.add(new Problem(
                        "the bundle %s %s has been starting for more than %d seconds"
                                .formatted(bundle.getSymbolicName(), bundle.getVersion(), START_TIMEOUT.toSeconds()),
                        "see `node log --level WARNING` for what it waits for, then `node restart`")));
        return new Finding(all.length + " installed", problems);
    }

    /// A bundle with lazy activation stays in STARTING until one of its classes is loaded.
    private synchronized List<Bundle> stuck(Bundle[] all) {
        long now = nanos.getAsLong();
        Map<Bundle, Long> since = new HashMap<>();
        for (Bundle bundle : all) {
            if (bundle.getState() == Bundle.STARTING
                    && bundle.getHeaders("").get(Constants.BUNDLE_ACTIVATIONPOLICY) == null) {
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
