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

/// A module of the build that is a bundle.
///
/// @param path within the checkout
/// @param classes the directory of its classes under `network.mycelium`
record BuiltModule(String path, Path classes, Attributes headers) {
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    /// A package of an OSGi header; what stands in quotes is no package.
    private static final Pattern PACKAGE = Pattern.compile("(?:^|,)([a-z][\\w.]*)(?:;(?:[^\",]|\"[^\"]*\")*)?");

    private static final Pattern COMPONENT = Pattern.compile("mycelium\\.component=\"?([\\w-]+)");

    /// Tools of the build and of the tests.
    private static final Pattern TOOL = Pattern.compile("bnd/.*|itests.*|bench|.*/distribution");

    /// All bundles, in the order of the build.
    ///
    /// @throws IllegalStateException if one was not built
    static List<BuiltModule> all(Path checkout) throws IOException {
        List<BuiltModule> modules = new ArrayList<>();
        for (String path : paths(checkout)) {
            if (Files.exists(checkout.resolve(path).resolve("bnd.bnd"))) {
                Path classes = classes(checkout, path);
                try (var in = Files.newInputStream(classes.resolve("../../META-INF/MANIFEST.MF"))) {
                    modules.add(new BuiltModule(path, classes, new Manifest(in).getMainAttributes()));
                }
            }
        }
        return modules;
    }

    /// The class directories of all bundles, of the libraries that they embed, and of the launcher.
    static List<Path> allClasses(Path checkout) throws IOException {
        return paths(checkout).stream().map(path -> classes(checkout, path)).toList();
    }

    static List<String> paths(Path checkout) throws IOException {
        return MODULE.matcher(Files.readString(checkout.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .filter(path -> !TOOL.matcher(path).matches())
                .filter(path -> Files.isDirectory(checkout.resolve(path).resolve("src/main/java")))
                .toList();
    }

    private static Path classes(Path checkout, String path) {
        Path classes = checkout.resolve(path).resolve("target/classes/network/mycelium");
        if (!Files.isDirectory(classes)) {
            throw new IllegalStateException(path + " was not built; run ./mycelium test AREA");
        }
        return classes;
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
