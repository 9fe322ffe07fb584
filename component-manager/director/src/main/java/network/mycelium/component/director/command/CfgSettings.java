package network.mycelium.component.director.command;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.text.TextFile;
import org.apache.felix.utils.properties.TypedProperties;

/// Turns a Karaf `.cfg` file into the settings of a directive. Its `${...}` become the `$[...]` that each node
/// replaces for itself, unless they name a key of the file.
final class CfgSettings {
    private static final String SUFFIX = ".cfg";
    private static final Pattern INNERMOST = Pattern.compile("\\$\\{([^{}\\\\]+?)(?::([-+])([^{}]*))?}");
    private static final int MAX_NESTING = 8;

    private CfgSettings() {}

    /// @return by `PID/KEY`
    /// @throws UsageException if the file cannot be read, or a directive cannot express it
    static Map<String, String> read(Path file) {
        String name = file.getFileName().toString();
        if (!name.endsWith(SUFFIX)) {
            throw new UsageException("Invalid --set-file %s: expected PID.cfg or FACTORY-NAME.cfg.".formatted(name));
        }
        String stem = name.substring(0, name.length() - SUFFIX.length());
        try {
            return parse(stem.contains("~") ? stem : stem.replaceFirst("(?<=.)-", "~"), TextFile.read(file));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new UsageException("Invalid --set-file %s: %s".formatted(file, e.getMessage()));
        }
    }

    private static Map<String, String> parse(String pid, String text) throws IOException {
        if (text.startsWith("<")) {
            throw new IOException("expected lines of key = value, not XML.");
        }
        var raw = new TypedProperties(false);
        raw.load(new StringReader(text));
        String deferred = text.replaceAll("(?m)^[ \\t]*[#!].*$", "");
        for (int depth = 0; depth < MAX_NESTING; depth++) {
            deferred = INNERMOST
                    .matcher(deferred)
                    .replaceAll(found -> Matcher.quoteReplacement(defer(found, raw.keySet())));
        }
        var file = new TypedProperties((_, key, variable) -> {
            throw new IllegalArgumentException("a directive cannot carry ${%s} in %s.".formatted(variable, key));
        });
        file.load(new StringReader(deferred));
        Map<String, String> settings = new LinkedHashMap<>();
        for (String key : file.keySet()) {
            if (!(file.get(key) instanceof String value)) {
                throw new IOException("%s is a typed value; a directive carries text only.".formatted(key));
            }
            if (!Metatype.isReserved(key)) {
                settings.put(pid + "/" + key, value);
            }
        }
        if (settings.isEmpty()) {
            throw new IOException("it has no setting.");
        }
        return settings;
    }

    /// One that cannot be deferred stays, and is refused when the file is loaded.
    private static String defer(MatchResult found, Set<String> keys) {
        String name = found.group(1);
        String standard = found.group(3) == null ? "" : found.group(3);
        if (keys.contains(name)
                || "+".equals(found.group(2))
                || standard.replace("$[", "").contains("[")) {
            return found.group();
        }
        return "$[%s;default=%s]".formatted(name.startsWith("env:") ? name : "prop:" + name, standard);
    }
}
