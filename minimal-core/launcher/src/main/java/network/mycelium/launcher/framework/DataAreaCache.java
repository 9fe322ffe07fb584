package network.mycelium.launcher.framework;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import network.mycelium.files.FileTrees;
import org.apache.felix.framework.Logger;
import org.apache.felix.framework.cache.BundleArchive;
import org.apache.felix.framework.cache.BundleCache;
import org.apache.felix.framework.util.WeakZipFileFactory;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.connect.ModuleConnector;

/// Felix's bundle cache, with the data area of each bundle (`getDataFile`) outside of it, in a directory named after
/// the bundle's symbolic name. All versions of a bundle share it, and the framework never deletes it.
///
/// A symbolic link from within the cache would not do: Felix follows links when it deletes an uninstalled bundle.
final class DataAreaCache extends BundleCache {
    /// The framework property that takes an instance.
    static final String PROPERTY = "felix.bundlecache.impl";

    private static final File DISCARDED = ProcessBuilder.Redirect.DISCARD.file();
    private static final Pattern SYSTEM_HOST =
            Pattern.compile("\\s*(system\\.bundle|org\\.apache\\.felix\\.framework)\\s*(;.*)?");
    /// The versions of the framework extensions that this process has installed, by name. They stay on its class path
    /// when the node restarts within the process.
    private static final Map<String, String> EXTENSIONS = new ConcurrentHashMap<>();

    private final Logger logger = new Logger();
    private final WeakZipFileFactory zipFiles = new WeakZipFileFactory(0);
    private final Map<String, String> configuration;
    private final Path areas;
    private volatile boolean hasBundles;

    /// @param configuration the framework's
    /// @param areas the parent directory of all data areas
    DataAreaCache(Map<String, String> configuration, Path areas) throws Exception {
        super(new Logger(), configuration);
        this.configuration = configuration;
        this.areas = areas.toAbsolutePath().normalize();
    }

    @Override
    public BundleArchive create(long id, int startLevel, String location, InputStream in, ModuleConnector connector)
            throws Exception {
        hasBundles = true;
        Path root = Path.of(configuration.get(Constants.FRAMEWORK_STORAGE), "bundle" + id);
        try {
            return new Archive(root, id, startLevel, location, in, connector);
        } catch (Exception e) {
            try {
                if (Files.exists(root)) {
                    FileTrees.delete(root);
                }
            } catch (IOException cleanup) {
                e.addSuppressed(cleanup);
            }
            throw e;
        }
    }

    /// Felix rewrites the next bundle id at each installation, and reads it only when it starts on this storage.
    @Override
    public File getSystemBundleDataFile(String fileName) throws Exception {
        return hasBundles && fileName.equals("bundle.id") ? DISCARDED : super.getSystemBundleDataFile(fileName);
    }

    /// Felix accepts any text as a symbolic name, so characters that could leave the directory are percent-encoded.
    static String directoryName(String symbolicNameHeader) {
        String name = symbolicNameHeader.split(";", 2)[0].replace("\"", "").strip();
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replaceFirst("^\\.", "%2E");
    }

    /// Another version of an extension would silently run the classes of the first.
    private static void refuseOtherExtension(String name, Map<String, Object> headers) throws BundleException {
        if (headers.get(Constants.FRAGMENT_HOST) instanceof String host
                && SYSTEM_HOST.matcher(host).matches()) {
            String version = String.valueOf(headers.get(Constants.BUNDLE_VERSION));
            String first = EXTENSIONS.putIfAbsent(name, version);
            if (first != null && !first.equals(version)) {
                throw new BundleException(("Version %s of the framework extension %s is still in the node's process."
                                + " Use `node stop` and start the node again; `node restart` keeps the process.")
                        .formatted(first, name));
            }
        }
    }

    /// Keeps a bundle's state in memory. Felix would rewrite a file at each change, which no later start reads.
    private final class Archive extends BundleArchive {
        /// Empty for a bundle whose data area is in the cache.
        private final String name;

        private int persistentState = Bundle.INSTALLED;
        private int startLevel;
        private long lastModified = System.currentTimeMillis();

        Archive(Path root, long id, int startLevel, String location, InputStream in, ModuleConnector connector)
                throws Exception {
            super(logger, configuration, zipFiles, connector, root.toFile(), id, startLevel, location, in);
            this.startLevel = startLevel;
            if (location.startsWith(CoreBundles.BY_REFERENCE)) {
                // The core keeps its state in files of its own; its libraries' caches must not outlive their version.
                name = "";
                return;
            }
            try {
                Map<String, Object> headers = getCurrentRevision().getManifestHeader();
                Map<String, Object> known = headers == null ? Map.of() : headers;
                name = directoryName(
                        known.getOrDefault(Constants.BUNDLE_SYMBOLICNAME, "").toString());
                refuseOtherExtension(name, known);
            } catch (Exception e) {
                close();
                throw e;
            }
        }

        @Override
        public synchronized int getPersistentState() {
            return persistentState;
        }

        @Override
        public synchronized void setPersistentState(int persistentState) {
            this.persistentState = persistentState;
        }

        @Override
        public synchronized int getStartLevel() {
            return startLevel;
        }

        @Override
        public synchronized void setStartLevel(int startLevel) {
            this.startLevel = startLevel;
        }

        @Override
        public synchronized long getLastModified() {
            return lastModified;
        }

        @Override
        public synchronized void setLastModified(long lastModified) {
            this.lastModified = lastModified;
        }

        @Override
        public File getDataFile(String fileName) throws Exception {
            if (name.isEmpty()) {
                return super.getDataFile(fileName);
            }
            Path area = Files.createDirectories(areas.resolve(name));
            var file = new File(area.toFile(), fileName);
            if (!file.toPath().normalize().startsWith(area)) {
                throw new IllegalArgumentException("%s is outside of the data area %s.".formatted(fileName, area));
            }
            return file;
        }
    }
}
