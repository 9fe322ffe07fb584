package network.mycelium.node.provider.settings;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Array;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileSearch;
import org.apache.felix.cm.file.ConfigurationHandler;
import org.osgi.framework.Constants;
import org.osgi.service.cm.ConfigurationAdmin;

/// Converts the settings of format 1, Felix's `config/A/B.config`, to `config/A.B.conf`. The new file is written before
/// the old one is renamed to `B.config.format1`, so a crash in between only repeats the conversion.
final class SettingsMigration {
    private static final Logger LOG = System.getLogger(SettingsMigration.class.getName());

    private static final String SUFFIX = ".config";
    private static final int MAX_DEPTH = 32;

    private SettingsMigration() {}

    /// @param problems gets each file that cannot be converted; that file stays as it is
    static void run(Path directory, SettingsFolder target, List<SettingProblem> problems) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        List<Path> files = FileSearch.find(
                directory,
                MAX_DEPTH,
                (file, seen) -> seen.isRegularFile() && file.toString().endsWith(SUFFIX));
        for (Path file : files.subList(0, Math.min(files.size(), SettingsFolder.MAX_FILES))) {
            String name = directory.relativize(file).toString();
            String pid = name.substring(0, name.length() - SUFFIX.length()).replace('/', '.');
            try {
                convert(file, pid, target);
            } catch (IOException | RuntimeException e) {
                problems.add(new SettingProblem(
                        pid,
                        "config/" + name,
                        0,
                        "it is of format 1 and cannot be converted (%s); write its settings as key = value into %s and remove it"
                                .formatted(e.getMessage(), SettingsFolder.name(pid)),
                        false));
            }
        }
    }

    private static void convert(Path file, String pidOfName, SettingsFolder target) throws IOException {
        Dictionary<String, Object> old = read(file);
        String pid = pid(old, pidOfName);
        Map<String, String> settings = new TreeMap<>();
        for (String key : Collections.list(old.keys())) {
            if (!isBookkeeping(key)) {
                settings.put(key, text(old.get(key)));
            }
        }
        if (!settings.isEmpty()) {
            target.edit(pid, present -> merged(present, settings));
        }
        Path kept = file.resolveSibling(file.getFileName() + ".format1");
        AtomicFiles.move(file, kept);
        LOG.log(
                Level.INFO,
                "migrated {0} settings of {1} from format 1; the old file is {2}",
                settings.size(),
                pid,
                kept);
    }

    private static Dictionary<String, Object> read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(SettingsFolder.MAX_FILE_BYTES + 1);
        }
        if (bytes.length > SettingsFolder.MAX_FILE_BYTES) {
            throw new IOException("it is longer than " + SettingsFolder.MAX_FILE_BYTES + " bytes");
        }
        @SuppressWarnings("unchecked")
        Dictionary<String, Object> read = ConfigurationHandler.read(new ByteArrayInputStream(bytes));
        // Felix's reader stops silently at damage, and returns the part of a value that it has read.
        String text = new String(bytes, StandardCharsets.UTF_8).strip();
        long assignments =
                text.lines().filter(line -> line.matches("[^#\\s\"].*")).count();
        if (!text.matches("(?s)|.*[\"\\])]") || assignments != read.size()) {
            throw new IOException("it is truncated or damaged");
        }
        return read;
    }

    /// An instance of a factory has a generated pid; its last part becomes the name in `FACTORY~NAME`.
    private static String pid(Dictionary<String, Object> old, String pidOfName) {
        String pid = old.get(Constants.SERVICE_PID) instanceof String stated ? stated : pidOfName;
        return old.get(ConfigurationAdmin.SERVICE_FACTORYPID) instanceof String factory && pid.startsWith(factory + ".")
                ? factory + "~" + pid.substring(factory.length() + 1)
                : pid;
    }

    private static boolean isBookkeeping(String key) {
        return key.equals(Constants.SERVICE_PID)
                || key.equals(ConfigurationAdmin.SERVICE_FACTORYPID)
                || key.equals(ConfigurationAdmin.SERVICE_BUNDLELOCATION)
                || key.startsWith(":org.apache.felix.")
                || key.startsWith("_felix_.");
    }

    private static String text(Object value) {
        Stream<?> items = value instanceof Collection<?> all
                ? all.stream()
                : value.getClass().isArray()
                        ? IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i))
                        : Stream.of(value);
        return items.map(String::valueOf).collect(Collectors.joining(", "));
    }

    /// A setting that the new file has already is newer, and stays.
    private static SettingsFile merged(SettingsFile present, Map<String, String> settings) {
        SettingsFile merged = present;
        for (var setting : settings.entrySet()) {
            if (present.entries().stream().noneMatch(entry -> entry.key().equalsIgnoreCase(setting.getKey()))) {
                merged = merged.with(setting.getKey(), setting.getValue());
            }
        }
        return merged;
    }
}
