package network.mycelium.repository.maven.feature;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.files.Sha256;
import network.mycelium.repository.maven.bundle.Jars;
import network.mycelium.repository.maven.bundle.SourceJar;
import network.mycelium.repository.maven.feature.activator.ConfigActivator;
import network.mycelium.repository.maven.feature.activator.ConfigCopy;
import network.mycelium.repository.maven.feature.activator.ConfigValues;
import network.mycelium.repository.maven.feature.activator.FileActivator;
import network.mycelium.repository.maven.feature.activator.KarafHome;
import org.apache.felix.utils.properties.InterpolationHelper;
import org.osgi.framework.Constants;

/// The bundle of one `<config>` or `<configfile>`. Its name follows from its content, so it keeps running through an
/// update of the feature that does not change it. Its version follows from the code, which differs between releases.
record ConfigBundle(String name, Map<String, String> headers, Map<String, byte[]> files) {

    static ConfigBundle of(Feature.Config config, Map<String, Object> values) throws IOException {
        return of(
                config.pid(),
                Map.of(ConfigActivator.PID_HEADER, config.pid(), ConfigActivator.MODE_HEADER, config.mode()),
                ConfigValues.FILE,
                ConfigValues.write(values),
                List.of(
                        ConfigActivator.class,
                        ConfigCopy.class,
                        ConfigValues.class,
                        KarafHome.class,
                        InterpolationHelper.class,
                        InterpolationHelper.SubstitutionCallback.class,
                        InterpolationHelper.BundleContextSubstitutionCallback.class));
    }

    static ConfigBundle of(Feature.ConfigFile file, byte[] content) throws IOException {
        return of(
                file.name().substring(file.name().lastIndexOf('/') + 1),
                Map.of(
                        FileActivator.NAME_HEADER,
                        file.name(),
                        ConfigActivator.MODE_HEADER,
                        file.override() ? "override" : ""),
                FileActivator.FILE,
                content,
                List.of(FileActivator.class, ConfigCopy.class, KarafHome.class));
    }

    /// @param classes the activator first
    private static ConfigBundle of(
            String label, Map<String, String> own, String entry, byte[] content, List<Class<?>> classes)
            throws IOException {
        Map<String, String> headers = new TreeMap<>(own);
        headers.values().removeIf(String::isEmpty);
        String name =
                SourceJar.symbolicName("karaf.config.%s.%s".formatted(label, digest(headers + Sha256.of(content))));
        Map<String, byte[]> files = new HashMap<>(Map.of(entry, content));
        var code = new StringBuilder();
        for (Class<?> type : classes) {
            String path = type.getName().replace('.', '/') + ".class";
            try (InputStream in = type.getResourceAsStream("/" + path)) {
                files.put(path, in.readAllBytes());
            }
            code.append(Sha256.of(files.get(path)));
        }
        headers.put(Constants.BUNDLE_MANIFESTVERSION, "2");
        headers.put(Constants.BUNDLE_SYMBOLICNAME, name);
        headers.put(Constants.BUNDLE_VERSION, "1.0.0." + digest(code.toString()));
        headers.put(Constants.BUNDLE_ACTIVATOR, classes.getFirst().getName());
        headers.put(
                Constants.IMPORT_PACKAGE,
                "org.osgi.framework;version=\"[1.9,2)\",org.osgi.framework.wiring;version=\"[1.2,2)\","
                        + "org.osgi.service.cm;version=\"[1.6,2)\"");
        return new ConfigBundle(name, headers, files);
    }

    static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
    }

    String requirement() {
        return Clauses.filtered("osgi.identity", "(osgi.identity=%s)".formatted(name));
    }

    void write(Path to) throws IOException {
        Jars.write(headers, files, to);
    }
}
