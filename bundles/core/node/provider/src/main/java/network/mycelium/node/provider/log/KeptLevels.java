package network.mycelium.node.provider.log;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.node.command.UsageException;

/// Levels of loggers as the settings have them: `network.mycelium.libp2p=debug`, and `root` for all.
final class KeptLevels {
    private KeptLevels() {}

    /// One that is wrong is told in the log, and left out.
    static Map<String, LogLevel> parse(String... settings) {
        Map<String, LogLevel> levels = new TreeMap<>();
        for (String setting : settings) {
            String[] parts = setting.strip().split("\\s*=\\s*", 2);
            try {
                if (parts.length < 2) {
                    throw new UsageException("expected LOGGER=LEVEL.");
                }
                levels.put(parts[0].equals(LogNames.ALL) ? "" : parts[0], LogLevel.parse(parts[1]));
            } catch (UsageException e) {
                System.getLogger(KeptLevels.class.getName())
                        .log(
                                Level.WARNING,
                                "invalid level {1} in config/{0}.conf: {2}",
                                LogCommands.PID,
                                setting,
                                e.getMessage());
            }
        }
        return levels;
    }

    static String text(Map<String, LogLevel> levels) {
        return levels.entrySet().stream()
                .map(entry -> (entry.getKey().isEmpty() ? LogNames.ALL : entry.getKey()) + "="
                        + entry.getValue().text())
                .collect(Collectors.joining(","));
    }
}
