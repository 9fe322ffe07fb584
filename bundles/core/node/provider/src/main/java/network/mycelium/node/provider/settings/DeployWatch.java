package network.mycelium.node.provider.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/// Watches `deploy/` for the component manager, from the moment that it exists. The watch of `config/` notices that
/// moment, so a node without the directory has no further thread. Thread-safe.
final class DeployWatch implements AutoCloseable {
    /// Selects the service that reads the directory: a `Callable` as [DirectoryWatch] takes it.
    private static final String READER = "(mycelium.directory=deploy)";

    private final BundleContext context;
    private final Path directory;

    // Guarded by this.
    private DirectoryWatch watch;
    private boolean closed;

    DeployWatch(BundleContext context, Path directory) {
        this.context = context;
        this.directory = directory;
    }

    synchronized void startIfUsed() {
        if (watch == null && !closed && Files.isDirectory(directory)) {
            watch = new DirectoryWatch("deploy", directory, Duration.ofSeconds(15), this::read);
            watch.start();
        }
    }

    /// The service is not released, because it keeps the problems that it has found.
    private boolean read() throws Exception {
        ServiceReference<?>[] readers = context.getServiceReferences(Callable.class.getName(), READER);
        return readers != null
                && context.getService(readers[0]) instanceof Callable<?> reader
                && Boolean.TRUE.equals(reader.call());
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (watch != null) {
            watch.close();
        }
    }
}
