package network.mycelium.component.provider.settings;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.Setting;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;

/// Names a setting of a component: `PID/KEY`, or `PID~NAME/KEY` for one configuration of a factory.
///
/// @param pid with its `~NAME`
record SettingKey(String pid, String key) {
    /// Framework and system properties, which any directive may carry. The node bundle applies them.
    static final String FRAMEWORK = "network.mycelium.framework";

    /// @throws IllegalArgumentException if there is no pid in it
    static SettingKey parse(String text) {
        int slash = text.indexOf('/');
        if (slash <= 0 || slash == text.length() - 1) {
            throw new IllegalArgumentException("Invalid setting \"%s\": expected PID/KEY".formatted(text));
        }
        return new SettingKey(text.substring(0, slash), text.substring(slash + 1));
    }

    /// The pid that a bundle describes: without the name of a factory's configuration.
    String describedPid() {
        return pid.split("~", 2)[0];
    }

    boolean isOfFactory() {
        return pid.contains("~");
    }

    /// Whether the PID belongs to the core or a bundled component.
    boolean isOfProduct() {
        return pid.startsWith("network.mycelium.") || pid.startsWith("org.apache.felix.scr.");
    }

    @Override
    public String toString() {
        return pid + "/" + key;
    }

    /// What is set, where it is known.
    ///
    /// @throws IllegalArgumentException if nothing described has it
    Setting in(Map<String, Metatype> described) {
        Metatype metatype = described.get(describedPid());
        if (metatype == null) {
            throw new IllegalArgumentException("there are no settings %s. There are: %s"
                    .formatted(describedPid(), described.isEmpty() ? "none" : String.join(", ", described.keySet())));
        }
        if (metatype.isOpen()) {
            return metatype.get(key);
        }
        if (!metatype.declares(key)) {
            throw new IllegalArgumentException("there is no setting %s in %s. There are: %s"
                    .formatted(
                            key,
                            describedPid(),
                            String.join(", ", metatype.settings().keySet())));
        }
        if (metatype.isFactory() != isOfFactory()) {
            throw new IllegalArgumentException(
                    metatype.isFactory()
                            ? "%s takes a configuration for each name: say %1$s~NAME/%2$s"
                                    .formatted(describedPid(), key)
                            : "%s takes one configuration: say %1$s/%2$s".formatted(describedPid(), key));
        }
        return metatype.get(key);
    }

    /// @throws IllegalArgumentException if the setting does not take the text
    static Object value(Setting setting, String text) {
        if (setting.type().equals(Setting.FILTER)) {
            try {
                FrameworkUtil.createFilter(text);
            } catch (InvalidSyntaxException e) {
                throw new IllegalArgumentException(
                        "invalid filter \"%s\" for %s: expected one such as (name=value)"
                                .formatted(text, setting.name()),
                        e);
            }
        }
        return setting.value(text);
    }

    /// Settings with the pid of each, checked.
    ///
    /// @param described what the component's bundles describe
    /// @param settings by `PID/KEY`, or by `KEY` where one pid has such a setting
    /// @throws IllegalArgumentException if one is unknown, ambiguous, described as a secret, or of another type
    static Map<String, String> qualified(Map<String, Metatype> described, Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>();
        settings.forEach((text, value) -> {
            SettingKey key = text.contains("/") ? parse(text) : find(text, described);
            Setting setting = key.in(described);
            if (setting.isSecret()) {
                throw new IllegalArgumentException(
                        "%s is a secret, and everybody in the network reads a directive: set it with `node config` on each node"
                                .formatted(key));
            }
            value(setting, value);
            setting.check(value);
            if (all.put(key.toString(), value) != null) {
                throw new IllegalArgumentException("%s is set twice".formatted(key));
            }
        });
        return all;
    }

    private static SettingKey find(String key, Map<String, Metatype> described) {
        List<String> pids = pids(described, metatype -> metatype.settings().containsKey(key));
        if (pids.isEmpty()) {
            pids = pids(described, metatype -> metatype.declares(key));
        }
        // Beside a metatype, an unknown key is more likely a typing error.
        if (pids.isEmpty() && described.values().stream().allMatch(Metatype::isOpen)) {
            pids = List.copyOf(described.keySet());
        }
        if (pids.size() == 1) {
            return new SettingKey(pids.getFirst(), key);
        }
        if (pids.isEmpty()) {
            throw new IllegalArgumentException("it has no setting %s. There are: %s".formatted(key, names(described)));
        }
        throw new IllegalArgumentException("%s is a setting of several: say %s"
                .formatted(key, pids.stream().map(pid -> pid + "/" + key).collect(Collectors.joining(" or "))));
    }

    private static List<String> pids(Map<String, Metatype> described, Predicate<Metatype> which) {
        return described.keySet().stream()
                .filter(pid -> which.test(described.get(pid)))
                .toList();
    }

    private static String names(Map<String, Metatype> described) {
        String names = described.entrySet().stream()
                .flatMap(e -> e.getValue().settings().keySet().stream().map(key -> e.getKey() + "/" + key))
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "none" : names;
    }
}
