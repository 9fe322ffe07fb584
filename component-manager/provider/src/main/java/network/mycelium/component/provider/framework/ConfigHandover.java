package network.mycelium.component.provider.framework;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.mycelium.component.provider.state.NodeSet;
import org.osgi.framework.Bundle;

/// Splits the bundles that a change removes. One that supplies a feature's configuration goes only when its successor
/// has started, because a server would fall back to its defaults in between.
///
/// @param first those to remove before anything starts
/// @param last those to remove when the new suppliers run
public record ConfigHandover(List<Bundle> first, List<Bundle> last) {
    public static final ConfigHandover NONE = new ConfigHandover(List.of(), List.of());

    /// As `karaf.config.LABEL.HASH`; see docs/formats.md.
    private static final String PREFIX = "karaf.config.";

    /// Starts one bundle.
    public interface Start<E extends Exception> {
        void start(Bundle bundle) throws E;
    }

    public static ConfigHandover of(List<Bundle> removed, NodeSet next) {
        Set<String> supplied = next.running().stream()
                .map(next::id)
                .filter(ConfigHandover::isSupplier)
                .map(ConfigHandover::label)
                .collect(Collectors.toSet());
        var parts = removed.stream()
                .collect(Collectors.partitioningBy(
                        bundle -> isSupplier(id(bundle)) && supplied.contains(label(id(bundle)))));
        return new ConfigHandover(parts.get(false), parts.get(true));
    }

    /// Starts bundles in their order, after the suppliers of all features have started and replaced the old ones.
    public <E extends Exception> void start(List<Bundle> ordered, Start<E> start, Consumer<List<Bundle>> remove)
            throws E {
        var parts = ordered.stream().collect(Collectors.partitioningBy(bundle -> isSupplier(id(bundle))));
        for (Bundle bundle : parts.get(true)) {
            start.start(bundle);
        }
        if (!last.isEmpty()) {
            remove.accept(last);
        }
        for (Bundle bundle : parts.get(false)) {
            start.start(bundle);
        }
    }

    private static String id(Bundle bundle) {
        return bundle.getSymbolicName() + " " + bundle.getVersion();
    }

    /// @param id the name and version of a bundle
    public static boolean isSupplier(String id) {
        return id.startsWith(PREFIX);
    }

    /// The same for the `<config>` and the `<configfile>` of a PID.
    static String label(String id) {
        return plain(id.substring(PREFIX.length()).replaceFirst("(\\.cfg)?\\.[^. ]* .*", ""));
    }

    /// Without what a symbolic name or a file name may have changed of a PID.
    static String plain(String pid) {
        return pid.replaceAll("[^A-Za-z0-9]", "");
    }
}
