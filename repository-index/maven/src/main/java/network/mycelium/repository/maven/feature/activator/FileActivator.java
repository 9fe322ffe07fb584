package network.mycelium.repository.maven.feature.activator;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Hashtable;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;

/// Supplies one `<configfile>` of a feature. It keeps a copy of what it wrote, and replaces or removes the file only
/// while that is unchanged, so the operator's edits survive. See [ConfigActivator] for the rules of this package.
public final class FileActivator implements BundleActivator, Callable<Boolean> {
    /// `PROPERTY/PATH`, where the property names a directory.
    public static final String NAME_HEADER = "Karaf-Config-File";
    public static final String FILE = "OSGI-INF/configfile";

    private static final Logger LOG = System.getLogger(FileActivator.class.getName());
    private static final String PATH = "karaf.config.file";

    private String name;
    private Path file;
    private Path original;
    private byte[] content;
    private boolean override;
    private ServiceRegistration<?> supplier;

    @Override
    public void start(BundleContext context) throws IOException, InvalidSyntaxException {
        var headers = context.getBundle().getHeaders("");
        name = headers.get(NAME_HEADER);
        String[] parts = name.split("/", 2);
        file = Path.of(KarafHome.property(context, parts[0]), parts[1]);
        String id =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        original = Path.of(context.getProperty("mycelium.home"), "data", "configfiles", id);
        content = KarafHome.entry(context, FILE);
        override = "override".equals(headers.get(ConfigActivator.MODE_HEADER));
        boolean isWritten;
        synchronized (lock()) {
            // By this, Karaf's base finds the file after a crash.
            if (Files.notExists(record())) {
                KarafHome.write(record(), name.getBytes(StandardCharsets.UTF_8));
            }
            isWritten = call();
            supplier = context.registerService(Callable.class, this, new Hashtable<>(Map.of(PATH, name)));
        }
        if (isWritten) {
            KarafHome.awaitDelivery(context);
        }
    }

    /// Writes the file, unless it is the operator's.
    ///
    /// @return whether it was written
    @Override
    public Boolean call() throws IOException {
        boolean isNew = !has(original, content);
        if (has(file, content)) {
            if (isNew && Files.exists(original)) {
                KarafHome.write(original, content);
            }
            return false;
        }
        if (Files.exists(file) && !isUnchanged() && !ConfigCopy.isOne(file)) {
            if (!override || !isNew) {
                LOG.log(Level.INFO, "{0} differs from the file of its feature, and stays", file);
                return false;
            }
            Path kept = file.resolveSibling(file.getFileName() + ".edited");
            for (int i = 2; Files.exists(kept); i++) {
                kept = file.resolveSibling(file.getFileName() + ".edited" + i);
            }
            Files.copy(file, kept);
            LOG.log(Level.WARNING, "a feature overrides {0}; the earlier content is in {1}", file, kept);
        }
        // A crash between these two leaves no file, or the feature's earlier one, which then counts as edited.
        KarafHome.write(original, content);
        KarafHome.write(file, content);
        return true;
    }

    private boolean isUnchanged() throws IOException {
        return Files.exists(original) && has(file, Files.readAllBytes(original));
    }

    private static boolean has(Path path, byte[] bytes) throws IOException {
        return Files.isRegularFile(path)
                && Files.size(path) == bytes.length
                && Arrays.equals(Files.readAllBytes(path), bytes);
    }

    @Override
    public void stop(BundleContext context) throws Exception {
        synchronized (lock()) {
            supplier.unregister();
            if (context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STOPPING) {
                return;
            }
            handOver(context);
        }
        KarafHome.awaitDelivery(context);
    }

    private void handOver(BundleContext context) throws Exception {
        for (ServiceReference<?> other : context.getServiceReferences(Callable.class, "(" + PATH + "=*)")) {
            if (name.equals(other.getProperty(PATH)) && context.getService(other) instanceof Callable<?> successor) {
                successor.call();
                return;
            }
        }
        if (isUnchanged()) {
            Files.delete(file);
        }
        if (!Files.exists(file)) {
            Files.deleteIfExists(original);
        }
        Files.deleteIfExists(record());
    }

    private Path record() {
        return original.resolveSibling(original.getFileName() + ".name");
    }

    /// The same object in all bundles for this file, although each has its own copy of this class.
    private Object lock() {
        return name.intern();
    }
}
