package network.mycelium.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A module of the build that was made into a bundle, or into classes that bundles embed.
///
/// @param path within the checkout
/// @param classes the folder of its own classes, without those of others that it embeds
record BuiltModule(String path, Path classes, Attributes headers) {
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    /// A package of an OSGi header; what stands in quotes is no package.
    private static final Pattern PACKAGE = Pattern.compile("(?:^|,)([a-z][\\w.]*)(?:;(?:[^\",]|\"[^\"]*\")*)?");

    private static final Pattern COMPONENT = Pattern.compile("mycelium\\.component=\"?([\\w-]+)");

    /// All that the build makes bundles of, in its order.
    ///
    /// @throws IllegalStateException if one was not built, for whoever checks all must not miss one
    static List<BuiltModule> all(Path checkout) throws IOException {
        List<BuiltModule> modules = new ArrayList<>();
        Matcher module = MODULE.matcher(Files.readString(checkout.resolve("pom.xml")));
        while (module.find()) {
            Path folder = checkout.resolve(module.group(1));
            boolean isBundle = Files.exists(folder.resolve("bnd.bnd"));
            if (!isBundle || !Files.isDirectory(folder.resolve("src/main/java"))) {
                continue;
            }
            Path classes = folder.resolve("target/classes");
            Path manifest = classes.resolve("META-INF/MANIFEST.MF");
            if (!Files.exists(manifest)) {
                throw new IllegalStateException(module.group(1) + " was not built; run ./mycelium test AREA");
            }
            try (var in = Files.newInputStream(manifest)) {
                Path own = classes.resolve("network/mycelium");
                modules.add(new BuiltModule(module.group(1), own, new Manifest(in).getMainAttributes()));
            }
        }
        return modules;
    }

    /// Its symbolic name.
    String name() {
        return String.valueOf(headers.getValue("Bundle-SymbolicName")).split(";")[0];
    }

    /// The name by which the network loads and unloads it, if it does.
    Optional<String> component() {
        return COMPONENT
                .matcher(String.valueOf(headers.getValue("Provide-Capability")))
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    boolean isApi() {
        return name().endsWith(".api");
    }

    Set<String> exports() {
        return packages("Export-Package");
    }

    Set<String> imports() {
        return packages("Import-Package");
    }

    private Set<String> packages(String header) {
        Set<String> packages = new TreeSet<>();
        String value = headers.getValue(header);
        Matcher one = PACKAGE.matcher(value == null ? "" : value);
        while (one.find()) {
            packages.add(one.group(1));
        }
        return packages;
    }
}
