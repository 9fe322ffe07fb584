package network.mycelium.component.provider.framework;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.WeakHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;

/// The stack traces of the latest activators and extenders that failed, also of bundles that were removed since.
/// Thread-safe.
public final class StartFailures {
    private static final int MAX_BUNDLES = 32;

    /// By `NAME VERSION`. Text, because an exception would keep the bundle's classes in memory.
    private final SequencedMap<String, String> traces = new LinkedHashMap<>();

    /// By bundle, for as long as the framework knows it.
    private final Map<Bundle, String> reasons = new WeakHashMap<>();

    StartFailures() {}

    /// Why the last start of a bundle failed, or empty.
    synchronized String reason(Bundle bundle) {
        return reasons.getOrDefault(bundle, "");
    }

    synchronized void record(Bundle bundle, BundleException failure) {
        Throwable root = failure;
        while (root.getCause() != null && root.getCause().getMessage() != null) {
            root = root.getCause();
        }
        reasons.put(bundle, root.getMessage());
        if (failure.getCause() == null) {
            return;
        }
        var trace = new StringWriter();
        failure.getCause().printStackTrace(new PrintWriter(trace));
        record(bundle, trace.toString().strip().replace("\t", "    "));
    }

    public synchronized void record(Bundle bundle, String trace) {
        traces.putLast(BundleTraits.id(bundle), trace);
        if (traces.size() > MAX_BUNDLES) {
            traces.pollFirstEntry();
        }
    }

    synchronized void clear(Bundle bundle) {
        reasons.remove(bundle);
        traces.remove(BundleTraits.id(bundle));
    }

    /// The traces of these bundles, and of the bundles that a failure's message is about.
    ///
    /// @param ids each `NAME VERSION`
    public synchronized List<String> traces(Collection<String> ids, String failure) {
        return traces.entrySet().stream()
                .filter(one -> ids.contains(one.getKey())
                        || failure.startsWith(one.getKey() + " ")
                        || failure.contains(" " + one.getKey() + ": "))
                .map(one -> "%s did not start:\n%s".formatted(one.getKey(), one.getValue()))
                .toList();
    }
}
