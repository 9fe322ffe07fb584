package network.mycelium.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Java file of a bundle, a library or the launcher.
///
/// @param module its directory within the checkout
record ProductSource(String module, Path file, String text) {
    private static List<ProductSource> all;

    static synchronized List<ProductSource> all() throws IOException {
        if (all == null) {
            List<ProductSource> found = new ArrayList<>();
            Path checkout = ForeignPeers.checkout();
            for (String module : BuiltModule.paths(checkout)) {
                try (Stream<Path> files = Files.walk(checkout.resolve(module).resolve("src/main/java"))) {
                    for (Path file : files.filter(ProductSource::isClass).toList()) {
                        found.add(new ProductSource(module, file, Files.readString(file)));
                    }
                }
            }
            all = List.copyOf(found);
        }
        return all;
    }

    private static boolean isClass(Path file) {
        return file.toString().endsWith(".java") && !file.endsWith("package-info.java");
    }

    static Set<String> namesWith(Pattern pattern) throws IOException {
        Set<String> names = new TreeSet<>();
        all().stream()
                .filter(source -> pattern.matcher(source.text).find())
                .forEach(source -> names.add(source.name()));
        return names;
    }

    String name() {
        return file.getFileName().toString().replace(".java", "");
    }

    /// Such as `network.mycelium.ipfs.core`.
    String packageName() {
        return text.lines()
                .filter(line -> line.startsWith("package "))
                .findFirst()
                .orElseThrow()
                .replaceAll("^package |;$", "");
    }
}
