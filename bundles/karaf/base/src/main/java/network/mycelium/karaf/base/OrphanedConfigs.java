package network.mycelium.karaf.base;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Dictionary;
import java.util.Set;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/// Removes the configurations and files of features that are not installed. Their bundles do that when they stop, but
/// not if the node crashes during a change. The formats are in docs/formats.md.
record OrphanedConfigs(BundleContext context) {
    private static final String MARK = ".mycelium.feature";
    private static final String NAME = ".name";
    private static final Set<String> AUTOMATIC = Set.of(Constants.SERVICE_PID, ConfigurationAdmin.SERVICE_FACTORYPID);

    void remove() throws IOException, InvalidSyntaxException {
        if (removeFiles()) {
            for (ServiceReference<Runnable> reader :
                    context.getServiceReferences(Runnable.class, "(mycelium.directory=config)")) {
                context.getService(reader).run();
            }
        }
        ServiceReference<ConfigurationAdmin> admin = context.getServiceReference(ConfigurationAdmin.class);
        Configuration[] marked =
                admin == null ? null : context.getService(admin).listConfigurations("(" + MARK + "=*)");
        for (Configuration configuration : marked == null ? new Configuration[0] : marked) {
            if (!isSupplied("Karaf-Config", configuration.getPid())) {
                removeDefaults(configuration);
            }
        }
    }

    private boolean isSupplied(String header, String value) {
        return Stream.of(context.getBundles())
                .anyMatch(bundle -> value.equals(bundle.getHeaders("").get(header)));
    }

    /// A value that was changed since is no default any more.
    private static void removeDefaults(Configuration configuration) throws IOException {
        Dictionary<String, Object> properties = configuration.getProperties();
        if (properties.remove(MARK) instanceof String[] marks) {
            for (String mark : marks) {
                String[] parts = mark.split(":", 2);
                int hash = Arrays.deepHashCode(new Object[] {properties.get(parts[1])});
                if (parts[0].equals(Integer.toHexString(hash))) {
                    properties.remove(parts[1]);
                }
            }
        }
        if (AUTOMATIC.containsAll(Collections.list(properties.keys()))) {
            configuration.delete();
        } else {
            configuration.update(properties);
        }
    }

    /// @return whether there were any
    private boolean removeFiles() throws IOException {
        Path directory = Path.of(context.getProperty("mycelium.home"), "data", "configfiles");
        if (!Files.isDirectory(directory)) {
            return false;
        }
        boolean found = false;
        try (DirectoryStream<Path> records = Files.newDirectoryStream(directory, "*" + NAME)) {
            for (Path record : records) {
                String name = Files.readString(record);
                if (!isSupplied("Karaf-Config-File", name)) {
                    String[] parts = name.split("/", 2);
                    Path file = Path.of(context.getProperty(parts[0]), parts[1]);
                    Path original =
                            directory.resolve(record.getFileName().toString().replace(NAME, ""));
                    if (Files.exists(file) && Files.exists(original) && Files.mismatch(file, original) < 0) {
                        Files.delete(file);
                        Files.delete(original);
                        found = true;
                    }
                    Files.delete(record);
                }
            }
        }
        return found;
    }
}
