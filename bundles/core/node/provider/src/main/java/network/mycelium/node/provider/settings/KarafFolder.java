package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.node.text.TextFile;

/// The files of `config/` other than `PID.conf`. It is Karaf's `etc/` too, so it holds `.cfg` files and whatever else
/// features put there.
///
/// @param properties returns a framework or system property, or null
record KarafFolder(Path folder, UnaryOperator<String> properties) {
    private static final Logger LOG = System.getLogger(KarafFolder.class.getName());
    /// Components read these themselves.
    private static final Set<String> OF_COMPONENTS =
            Set.of("authorized_keys", "container-logins", "container-paths", "owner-policy");
    /// Meant as settings: in another case, with the suffix that an editor adds, or in Karaf's JSON format.
    private static final Pattern MISNAMED = Pattern.compile("(?i).*\\.(cfg|conf)(\\.txt)?|.+\\..+\\..+\\.json");

    /// The values of the `.cfg` files, by PID.
    ///
    /// @param problems gets each file that is meant as settings and is not read
    Map<String, Map<String, Object>> read(List<SettingProblem> problems) {
        Map<String, Map<String, Object>> all = new TreeMap<>();
        Map<String, String> files = new HashMap<>();
        for (String name : names()) {
            if (!name.endsWith(KarafFile.SUFFIX)) {
                if (isIgnored(name) && MISNAMED.matcher(name).matches()) {
                    problems.add(problem(name, name, "it is ignored; settings files are named PID.conf or PID.cfg"));
                }
                continue;
            }
            String pid = KarafFile.pid(name);
            if (files.size() >= SettingsFolder.MAX_FILES && !files.containsKey(pid)) {
                problems.add(problem(pid, name, "it is ignored, as there are more than " + SettingsFolder.MAX_FILES));
                continue;
            }
            try {
                byte[] content = TextFile.bytes(folder.resolve(name), SettingsFolder.MAX_FILE_BYTES);
                if (KarafFile.isCopy(content)) {
                    continue;
                }
                String first = files.putIfAbsent(pid, name);
                if (first != null) {
                    problems.add(problem(name, name, "it is ignored, because config/" + first + " has the same PID"));
                } else {
                    all.put(pid, read(pid, content));
                }
            } catch (NoSuchFileException e) {
                LOG.log(Level.DEBUG, "{0} was deleted while the directory was read", name);
            } catch (IOException e) {
                problems.add(problem(pid, name, e.getMessage()));
            }
        }
        return all;
    }

    private Map<String, Object> read(String pid, byte[] content) throws IOException {
        if (!SettingsFolder.isPid(pid) || pid.endsWith("~")) {
            throw new IOException("it is ignored; name it PID.cfg or FACTORY-NAME.cfg, with letters, digits and dots");
        }
        if (pid.startsWith("network.mycelium.") && !pid.equals(FrameworkSettings.PID)) {
            throw new IOException("it is ignored; the node's own settings are in " + SettingsFolder.name(pid));
        }
        return KarafFile.read(content, properties);
    }

    /// The files that are not read as settings, as `config/NAME`.
    List<String> ignored() {
        return names().stream()
                .filter(KarafFolder::isIgnored)
                .map(name -> "config/" + name)
                .toList();
    }

    private static boolean isIgnored(String name) {
        return !OF_COMPONENTS.contains(name)
                && Stream.of(".conf", KarafFile.SUFFIX, ".config", ".format1").noneMatch(name::endsWith);
    }

    /// None if the directory cannot be listed, which [SettingsFolder] reports.
    private List<String> names() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !Files.isDirectory(file))
                    .map(file -> file.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    private static SettingProblem problem(String pid, String name, String problem) {
        return new SettingProblem(pid, "config/" + name, 0, problem, false);
    }
}
