package network.mycelium.node.provider.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.Setting;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;

/// What a file of settings says, each value of the type that its setting has. A line that is wrong is left out.
///
/// @param values by key; a list where a setting takes several
/// @param malformed lines whose text is not of the declared format. They are kept: the default may be less safe
record CheckedSettings(
        Map<String, Object> values, List<SettingsFile.Mistake> mistakes, List<SettingsFile.Mistake> malformed) {

    /// @param described empty if no bundle has such settings: then all values are kept as texts
    static CheckedSettings of(SettingsFile file, Optional<Metatype> described) {
        List<SettingsFile.Mistake> mistakes = new ArrayList<>(file.mistakes());
        List<SettingsFile.Mistake> malformed = new ArrayList<>();
        // The keys of a configuration are alike whatever their case.
        Map<String, Object> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (SettingsFile.Entry entry : file.entries()) {
            try {
                Setting setting = described.orElse(Metatype.OPEN).get(entry.key());
                Object value = value(setting, entry.value());
                values.remove(entry.key());
                values.put(entry.key(), value);
                malformed(setting, entry).ifPresent(malformed::add);
            } catch (IllegalArgumentException e) {
                mistakes.add(new SettingsFile.Mistake(entry.line(), e.getMessage()));
            }
        }
        mistakes.sort(java.util.Comparator.comparingInt(SettingsFile.Mistake::line));
        return new CheckedSettings(new LinkedHashMap<>(values), List.copyOf(mistakes), List.copyOf(malformed));
    }

    private static Optional<SettingsFile.Mistake> malformed(Setting setting, SettingsFile.Entry entry) {
        try {
            setting.check(entry.value());
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(new SettingsFile.Mistake(entry.line(), e.getMessage()));
        }
    }

    /// For a value that is about to be written: its declared format counts too.
    static void check(Setting setting, String text) {
        value(setting, text);
        setting.check(text);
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
}
