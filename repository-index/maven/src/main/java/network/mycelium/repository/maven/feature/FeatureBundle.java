package network.mycelium.repository.maven.feature;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import network.mycelium.files.Sha256;
import network.mycelium.repository.maven.bundle.Jars;
import network.mycelium.repository.maven.bundle.PreparedBundle;
import network.mycelium.repository.maven.bundle.SourceJar;
import network.mycelium.repository.maven.feature.activator.FeatureActivator;
import org.osgi.framework.Constants;

/// Writes the root bundle that makes a feature a component. It requires the feature's bundles at their exact versions
/// and carries its configuration, so nodes need no features file and no Maven.
public final class FeatureBundle {
    private FeatureBundle() {}

    /// @param required the bundles that are always installed with it
    /// @param build of the features file if that is a SNAPSHOT, else empty
    public static void write(FeatureCatalog.Expansion expansion, List<PreparedBundle> required, String build, Path to)
            throws IOException {
        Feature feature = expansion.feature();
        String name = SourceJar.symbolicName(feature.name());
        List<PreparedBundle> members = required.stream()
                .sorted(Comparator.comparing(PreparedBundle::symbolicName).thenComparing(PreparedBundle::version))
                .toList();
        Map<String, String> headers = new HashMap<>();
        Map<String, byte[]> files = new HashMap<>();
        String requirements = members.stream()
                .map(b -> "osgi.identity;filter:=\"(&(osgi.identity=%s)(version>=%s)(version<=%2$s))\""
                        .formatted(b.symbolicName(), b.version()))
                .distinct()
                .collect(Collectors.joining(","));
        if (!requirements.isEmpty()) {
            headers.put(Constants.REQUIRE_CAPABILITY, requirements);
        }
        String configuration = properties(expansion.configurations());
        if (!configuration.isEmpty()) {
            headers.put(Constants.BUNDLE_ACTIVATOR, FeatureActivator.class.getName());
            headers.put(
                    Constants.IMPORT_PACKAGE,
                    "org.osgi.framework;version=\"[1.9,2)\",org.osgi.service.cm;version=\"[1.6,2)\"");
            files.put(FeatureActivator.FILE, configuration.getBytes(StandardCharsets.UTF_8));
            String activator = FeatureActivator.class.getName().replace('.', '/') + ".class";
            try (InputStream in = FeatureActivator.class.getResourceAsStream("/" + activator)) {
                files.put(activator, in.readAllBytes());
            }
        }
        String newest = members.stream().map(PreparedBundle::build).reduce(build, (a, b) -> a.compareTo(b) < 0 ? b : a);
        String version = feature.version().toString();
        if (!newest.isEmpty()) {
            String content = Sha256.of((requirements + configuration).getBytes(StandardCharsets.UTF_8));
            version = PreparedBundle.withBuild(version, newest + "-" + content.substring(0, 8));
        }
        headers.put(Constants.BUNDLE_MANIFESTVERSION, "2");
        // Two versions side by side would both set the configuration.
        headers.put(
                Constants.BUNDLE_SYMBOLICNAME, "feature." + name + (configuration.isEmpty() ? "" : ";singleton:=true"));
        headers.put(Constants.BUNDLE_VERSION, version);
        headers.put(
                Constants.PROVIDE_CAPABILITY,
                "mycelium.component;mycelium.component=\"%s\";version:Version=\"%s\"".formatted(name, version));
        files.put("OSGI-INF/README.md", page(expansion, members).getBytes(StandardCharsets.UTF_8));
        Jars.write(headers, files, to);
    }

    /// Sorted lines `PID/KEY=VALUE`, without the date that [Properties#store] writes. `PID/` alone stands for a
    /// configuration without values.
    private static String properties(Map<String, Map<String, String>> configurations) throws IOException {
        var properties = new Properties();
        configurations.forEach((pid, values) -> {
            properties.setProperty(pid + "/", "");
            values.forEach((key, value) -> properties.setProperty(pid + "/" + key, value));
        });
        var text = new StringWriter();
        properties.store(text, null);
        return text.toString()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .sorted()
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private static String page(FeatureCatalog.Expansion expansion, List<PreparedBundle> members) {
        var page = new StringBuilder("# %s\n\n%s\n\nA Karaf feature with:\n\n"
                .formatted(expansion.feature().name(), expansion.feature().description()));
        members.stream()
                .map(bundle -> "- the bundle %s %s\n".formatted(bundle.symbolicName(), bundle.version()))
                .distinct()
                .forEach(page::append);
        expansion.configurations().keySet().forEach(pid -> page.append("- the configuration %s\n".formatted(pid)));
        return page.toString();
    }
}
