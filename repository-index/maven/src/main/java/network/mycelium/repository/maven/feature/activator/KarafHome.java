package network.mycelium.repository.maven.feature.activator;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.osgi.framework.BundleContext;

/// What a generated bundle reads from its node.
public final class KarafHome {
    private KarafHome() {}

    /// The value of a placeholder, or null. Nodes of earlier releases do not define Karaf's directories.
    static String property(BundleContext context, String name) {
        String value =
                name.startsWith("env:") ? System.getenv(name.substring("env:".length())) : context.getProperty(name);
        String directory = switch (name) {
            case "karaf.etc" -> "config";
            case "karaf.base", "karaf.home" -> ".";
            case "karaf.data" -> "data/karaf";
            case "karaf.log" -> "log";
            default -> "";
        };
        return value != null || directory.isEmpty()
                ? value
                : Path.of(context.getProperty("mycelium.home"), directory)
                        .normalize()
                        .toString();
    }

    static byte[] entry(BundleContext context, String path) throws IOException {
        try (InputStream in = context.getBundle().getEntry(path).openStream()) {
            return in.readAllBytes();
        }
    }
}
