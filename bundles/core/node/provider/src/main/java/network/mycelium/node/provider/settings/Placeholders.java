package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Dictionary;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.node.text.TextFile;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.ConfigurationPlugin;

/// Replaces `$[env:NAME]`, `$[prop:NAME]` and `$[secret:FILE]` when a configuration is delivered, as Karaf does. Each
/// may end with `;default=VALUE`. So a directive can refer to what differs between nodes. Thread-safe.
final class Placeholders implements ConfigurationPlugin {
    /// After the plugins that fill in files, directives and the defaults of features.
    static final int RANKING = 900;

    private static final Pattern INNERMOST =
            Pattern.compile("\\$\\[(env|prop|secret):([^;\\[\\]]+)(?:;default=([^\\[\\]]*))?]");
    private static final int MAX_NESTING = 8;
    private static final ScopedValue<Boolean> RAW = ScopedValue.newInstance();

    private final Path secrets;
    private final UnaryOperator<String> properties;

    /// @param secrets the directory of the files that `secret:` names
    Placeholders(Path secrets, UnaryOperator<String> properties) {
        this.secrets = secrets.toAbsolutePath().normalize();
        this.properties = properties;
    }

    /// Reads a configuration with its placeholders left in, so that a listing shows no secret.
    static <T> T unreplaced(Supplier<T> reading) {
        return ScopedValue.where(RAW, true).call(reading::get);
    }

    @Override
    public void modifyConfiguration(ServiceReference<?> target, Dictionary<String, Object> configuration) {
        String pid = String.valueOf(configuration.get(Constants.SERVICE_PID));
        // The node's own settings include those of containers, whose owners may not read the host.
        if (RAW.isBound() || (pid.startsWith("network.mycelium.") && !pid.equals(FrameworkSettings.PID))) {
            return;
        }
        for (String key : Collections.list(configuration.keys())) {
            if (configuration.get(key) instanceof String text && text.contains("$[")) {
                configuration.put(key, replace(text));
            }
        }
    }

    private String replace(String text) {
        String replaced = text;
        for (int depth = 0; depth < MAX_NESTING; depth++) {
            replaced = INNERMOST.matcher(replaced).replaceAll(found -> Matcher.quoteReplacement(value(found)));
        }
        return replaced;
    }

    /// An unknown one without a default stays.
    private String value(MatchResult found) {
        String name = found.group(2);
        String value = switch (found.group(1)) {
            case "env" -> System.getenv(name);
            case "prop" -> properties.apply(name);
            default -> secret(name);
        };
        return value != null ? value : found.group(3) != null ? found.group(3) : found.group();
    }

    private String secret(String name) {
        Path file = secrets.resolve(name).normalize();
        try {
            return file.startsWith(secrets) && Files.isRegularFile(file)
                    ? TextFile.read(file).strip()
                    : null;
        } catch (IOException e) {
            System.getLogger(Placeholders.class.getName()).log(Level.WARNING, "$[secret:{0}] is unknown: {1}", name, e);
            return null;
        }
    }
}
