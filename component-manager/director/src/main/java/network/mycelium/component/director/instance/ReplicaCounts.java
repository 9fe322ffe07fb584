package network.mycelium.component.director.instance;

import java.util.Map;
import java.util.TreeMap;
import network.mycelium.component.DirectedComponents.Terms;

/// Stores in the settings of an instance how many replicas this node runs, so that the number survives a restart.
final class ReplicaCounts {
    private static final String SUFFIX = "/" + Terms.REPLICAS;

    private ReplicaCounts() {}

    static boolean isCount(String setting) {
        return setting.endsWith(SUFFIX);
    }

    static int of(Map<String, String> settings) {
        return settings.entrySet().stream()
                .filter(one -> isCount(one.getKey()) && one.getValue().matches("[1-9]\\d{0,5}"))
                .mapToInt(one -> Integer.parseInt(one.getValue()))
                .findFirst()
                .orElse(1);
    }

    /// The same settings for another number of replicas.
    static Map<String, String> with(Map<String, String> settings, int replicas) {
        Map<String, String> changed = new TreeMap<>(settings);
        changed.keySet().removeIf(ReplicaCounts::isCount);
        if (replicas > 1) {
            settings.keySet().stream()
                    .filter(key -> key.contains("~"))
                    .forEach(key ->
                            changed.put(key.substring(0, key.indexOf('/')) + SUFFIX, Integer.toString(replicas)));
        }
        return changed;
    }
}
