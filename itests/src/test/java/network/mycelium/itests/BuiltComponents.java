package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;

/// The components of the distribution.
public final class BuiltComponents {
    private BuiltComponents() {}

    /// Waits until a node runs that version of a component.
    static void awaitActive(NodeProcess node, String component, String version) {
        await().untilAsserted(() -> assertThat(TestNetwork.rows(node, "component", "list"))
                .filteredOn(row -> row.getString("name").equals(component))
                .extracting(row -> row.getString("version") + " " + row.getString("state"))
                .containsExactly(version + " ACTIVE"));
    }

    /// Writes a component as it was built, but with another version.
    public static Path withVersion(String name, String version, Path directory) throws IOException {
        Path jar = directory.resolve("%s-%s.jar".formatted(name, version));
        try (Stream<Path> built = Files.list(NodeProcess.dist().resolve("repository/bundles"))) {
            Files.copy(
                    built.filter(file -> file.getFileName().toString().startsWith("network.mycelium." + name + "-"))
                            .findFirst()
                            .orElseThrow(),
                    jar);
        }
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Path place = files.getPath("META-INF/MANIFEST.MF");
            Manifest manifest;
            try (InputStream in = Files.newInputStream(place)) {
                manifest = new Manifest(in);
            }
            Attributes headers = manifest.getMainAttributes();
            String before = headers.getValue("Bundle-Version");
            headers.putValue("Bundle-Version", version);
            headers.putValue(
                    "Provide-Capability",
                    headers.getValue("Provide-Capability")
                            .replace(
                                    "version:Version=\"%s\"".formatted(before),
                                    "version:Version=\"%s\"".formatted(version)));
            try (OutputStream out = Files.newOutputStream(place)) {
                manifest.write(out);
            }
        }
        return jar;
    }
}
