package network.mycelium.node.provider.compat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Array;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
public final class SettingsMigration {
    private static final Logger LOG = System.getLogger(SettingsMigration.class.getName());

    private static final String SUFFIX = ".config";
    private static final int MAX_DEPTH = 32;

    /// A file that cannot be converted. It stays as it is.
    ///
    /// @param file relative to the directory
    public record Failure(String pid, String file, String reason) {}

    /// The settings of today's format.
    public interface Target {
        /// Adds the settings that the PID does not have yet. One that it has is newer, and stays.
        void addMissing(String pid, Map<String, String> settings) throws IOException;
    }

    private final Target target;
    private final int maxFiles;
    private final int maxFileBytes;

    public SettingsMigration(Target target, int maxFiles, int maxFileBytes) {
        this.target = target;
        this.maxFiles = maxFiles;
        this.maxFileBytes = maxFileBytes;
    }

    public List<Failure> run(Path directory) throws IOException {
        List<Failure> failures = new ArrayList<>();
        if (!Files.isDirectory(directory)) {
            return failures;
        }
        List<Path> files = FileSearch.find(
                directory,
                MAX_DEPTH,
                (file, seen) -> seen.isRegularFile() && file.toString().endsWith(SUFFIX));
        for (Path file : files.subList(0, Math.min(files.size(), maxFiles))) {
            String name = directory.relativize(file).toString();
            String pid = name.substring(0, name.length() - SUFFIX.length()).replace('/', '.');
            try {
                convert(file, pid);
            } catch (IOException | RuntimeException e) {
                failures.add(new Failure(pid, name, e.getMessage()));
            }
        }
        return failures;
    }

    private void convert(Path file, String pidOfName) throws IOException {
        Dictionary<String, Object> old = read(file);
        String pid = pid(old, pidOfName);
        Map<String, String> settings = new TreeMap<>();
        for (String key : Collections.list(old.keys())) {
            if (!isBookkeeping(key)) {
                settings.put(key, text(old.get(key)));
            }
        }
        if (!settings.isEmpty()) {
            target.addMissing(pid, settings);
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

    private Dictionary<String, Object> read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(maxFileBytes + 1);
        }
        if (bytes.length > maxFileBytes) {
            throw new IOException("it is longer than " + maxFileBytes + " bytes");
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
}
