package network.mycelium.node.setting;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;

/// Collects the settings that bundles accept: by metatype, as DS components or as managed services. An unreadable
/// description is logged and skipped, so that it does not hide the others. Not thread-safe.
public final class SettingDescriptions {
    private static final Logger LOG = System.getLogger(SettingDescriptions.class.getName());

    private final Map<String, Metatype> byPid = new TreeMap<>();

    /// Adds the descriptions of an installed bundle, without resolving it.
    ///
    /// @param bundle its name, for the log
    /// @param header its [ComponentDescriptions#HEADER]; null reads only metatypes
    /// @param paths its `getEntryPaths`
    /// @param entries its `getEntry`
    public void addInstalled(
            String bundle, String header, Function<String, Enumeration<String>> paths, Function<String, URL> entries) {
        var components = new ComponentDescriptions(header);
        Set<String> directories = new LinkedHashSet<>(List.of(Metatype.FOLDER));
        directories.addAll(components.directories());
        for (String directory : directories) {
            Enumeration<String> found = paths.apply(directory);
            for (String path : found == null ? List.<String>of() : Collections.list(found)) {
                URL entry = isMetatype(path) || components.includes(path) ? entries.apply(path) : null;
                if (entry != null) {
                    try (InputStream in = entry.openStream()) {
                        read(path, in);
                    } catch (IOException e) {
                        skip(path, bundle, e);
                    }
                }
            }
        }
    }

    /// Adds the descriptions in the remaining entries of a jar.
    ///
    /// @throws IOException if the jar itself cannot be read
    public void addJar(String bundle, JarInputStream jar) throws IOException {
        var components = new ComponentDescriptions(
                jar.getManifest() == null
                        ? null
                        : jar.getManifest().getMainAttributes().getValue(ComponentDescriptions.HEADER));
        for (JarEntry entry; (entry = jar.getNextJarEntry()) != null; ) {
            if (isMetatype(entry.getName()) || components.includes(entry.getName())) {
                try {
                    read(entry.getName(), jar);
                } catch (IOException e) {
                    skip(entry.getName(), bundle, e);
                }
            }
        }
    }

    /// Adds the PIDs of a registered service, if it is a managed service.
    ///
    /// @param property its `getProperty`
    public void addService(Function<String, Object> property) {
        ManagedServices.pids(property).forEach(pid -> byPid.putIfAbsent(pid, Metatype.OPEN));
    }

    /// A copy of what was added, sorted by PID.
    public Map<String, Metatype> byPid() {
        return new TreeMap<>(byPid);
    }

    private static boolean isMetatype(String path) {
        return path.startsWith(Metatype.FOLDER + "/") && path.endsWith(".xml");
    }

    private void read(String path, InputStream in) throws IOException {
        (isMetatype(path) ? Metatype.read(in) : ComponentDescriptions.read(in))
                .forEach((pid, metatype) -> byPid.merge(pid, metatype, Metatype::with));
    }

    private static void skip(String path, String bundle, IOException cause) {
        LOG.log(Level.WARNING, "{0} of {1} cannot be read: {2}", path, bundle, cause.getMessage());
    }
}
