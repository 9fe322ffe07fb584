package network.mycelium.node.provider.settings;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Map;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import org.apache.felix.cm.file.ConfigurationHandler;
import org.osgi.framework.Constants;

/// A directory with one file `PID.config` per configuration, in Felix's format for typed properties.
record ConfigurationFiles(Path directory) {
    private static final String SUFFIX = ".config";
    private static final int MAX_NAME = 150;

    /// A file that cannot be read is reported, and renamed so that it is not overwritten.
    ///
    /// @return by pid
    Map<String, Dictionary<String, Object>> readAll() throws IOException {
        Map<String, Dictionary<String, Object>> all = new HashMap<>();
        if (!Files.isDirectory(directory)) {
            return all;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            for (Path file : files) {
                try (InputStream in = Files.newInputStream(file)) {
                    @SuppressWarnings("unchecked")
                    Dictionary<String, Object> properties = ConfigurationHandler.read(in);
                    if (!(properties.get(Constants.SERVICE_PID) instanceof String pid && file.equals(file(pid)))) {
                        throw new IOException("its service.pid is missing or does not match its name");
                    }
                    all.put(pid, properties);
                } catch (IOException | RuntimeException e) {
                    setAside(file, e);
                }
            }
        }
        return all;
    }

    private static void setAside(Path file, Exception why) {
        Path aside = file.resolveSibling(file.getFileName() + "." + System.currentTimeMillis() + ".damaged");
        String where = aside.toString();
        try {
            Files.move(file, aside);
        } catch (IOException e) {
            where = "%s (renaming failed: %s)".formatted(file, e);
        }
        System.getLogger(ConfigurationFiles.class.getName())
                .log(Level.ERROR, "a stored configuration is damaged and is ignored: {0}. It is in {1}", why, where);
    }

    /// Durable when it returns. Only the owner can read the file.
    void write(String pid, Dictionary<String, Object> properties) throws IOException {
        var bytes = new ByteArrayOutputStream();
        ConfigurationHandler.write(bytes, properties);
        AtomicFiles.createFolders(directory);
        AtomicFiles.writePrivate(file(pid), bytes.toByteArray());
    }

    void delete(String pid) throws IOException {
        AtomicFiles.delete(file(pid));
    }

    private Path file(String pid) {
        String name = URLEncoder.encode(pid, StandardCharsets.UTF_8).replace("%7E", "~");
        if (name.length() > MAX_NAME) {
            name = name.substring(0, MAX_NAME) + "-" + Sha256.of(pid.getBytes(StandardCharsets.UTF_8));
        }
        return directory.resolve(name + SUFFIX);
    }
}
