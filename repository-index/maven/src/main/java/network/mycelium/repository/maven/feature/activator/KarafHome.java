package network.mycelium.repository.maven.feature.activator;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/// What a generated bundle uses of its node.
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

    /// Has the node apply the files of `config/`, and waits until running bundles have the configurations that were
    /// changed. The bundles that start next then find the new data source and not the old one.
    static void awaitDelivery(BundleContext context) throws InvalidSyntaxException {
        for (ServiceReference<Runnable> reader :
                context.getServiceReferences(Runnable.class, "(mycelium.directory=config)")) {
            context.getService(reader).run();
        }
    }

    /// Replaces a file atomically. Only its owner can read it.
    static void write(Path file, byte[] content) throws IOException {
        Path temporary = Files.createTempFile(Files.createDirectories(file.getParent()), ".", ".tmp");
        try {
            Files.write(temporary, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    static byte[] entry(BundleContext context, String path) throws IOException {
        try (InputStream in = context.getBundle().getEntry(path).openStream()) {
            return in.readAllBytes();
        }
    }
}
