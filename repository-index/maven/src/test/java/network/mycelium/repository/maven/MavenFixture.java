package network.mycelium.repository.maven;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.SourceConverter.Request;
import network.mycelium.repository.SourceConverter.Result;
import network.mycelium.repository.maven.bundle.Jars;
import network.mycelium.repository.maven.feature.Platform;

/// A Maven repository of the group `org.example` in a directory, and a converter whose settings name only that one.
final class MavenFixture {
    final Path directory;
    final Path remote;
    final Path local;
    final MavenConverter converter;
    final List<String> progress = new CopyOnWriteArrayList<>();
    Platform platform = new Platform(Set.of(), Set.of(), Set.of(), List.of(), List.of(), "ssh"::equals);

    MavenFixture(Path directory) throws IOException {
        this.directory = directory;
        this.remote = Files.createDirectories(directory.resolve("remote"));
        this.local = directory.resolve("local");
        this.converter =
                new MavenConverter(directory, directory.resolve("settings.xml").toString(), _ -> platform);
        settings(remote.toUri().toString(), "");
    }

    /// @param central URL that replaces Maven Central
    void settings(String central, String more) throws IOException {
        Files.writeString(directory.resolve("settings.xml"), """
                <settings>
                  <localRepository>%s</localRepository>
                  <profiles><profile><id>test</id><repositories>
                    <repository><id>central</id><url>%s</url></repository>
                  </repositories></profile></profiles>
                  <activeProfiles><activeProfile>test</activeProfile></activeProfiles>
                  %s
                </settings>
                """.formatted(local, central, more));
    }

    /// @param headers name and value in turns
    static byte[] bundle(String name, String version, String... headers) throws IOException {
        Map<String, String> all = new TreeMap<>(
                Map.of("Bundle-ManifestVersion", "2", "Bundle-SymbolicName", name, "Bundle-Version", version));
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        return jar(all, Map.of());
    }

    /// A plain jar with one class that has a field of each of the used classes.
    static byte[] plain(String className, String... uses) throws IOException {
        byte[] code = ClassFile.of().build(ClassDesc.of(className), type -> {
            for (int i = 0; i < uses.length; i++) {
                type.withField("field" + i, ClassDesc.of(uses[i]), ClassFile.ACC_PUBLIC);
            }
        });
        return jar(Map.of(), Map.of(className.replace('.', '/') + ".class", code, "META-INF/OLD.SF", new byte[1]));
    }

    private static byte[] jar(Map<String, String> headers, Map<String, byte[]> files) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        headers.forEach(manifest.getMainAttributes()::putValue);
        var bytes = new ByteArrayOutputStream();
        try (var jar = new JarOutputStream(bytes, manifest)) {
            for (var file : new TreeMap<>(files).entrySet()) {
                jar.putNextEntry(new ZipEntry(file.getKey()));
                jar.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    static String dependency(String name, String version, String more) {
        return "<dependency><groupId>org.example</groupId><artifactId>%s</artifactId><version>%s</version>%s</dependency>"
                .formatted(name, version, more);
    }

    static String pom(String name, String version, String... dependencies) {
        return """
                <project><modelVersion>4.0.0</modelVersion>
                <groupId>org.example</groupId><artifactId>%s</artifactId><version>%s</version>
                <licenses><license><name>License of %1$s</name></license></licenses>
                <dependencies>%s</dependencies></project>
                """.formatted(name, version, String.join("", dependencies));
    }

    Path deploy(String name, String version, byte[] jar, String... dependencies) throws IOException {
        String stem = name + "/" + version + "/" + name + "-" + version;
        put(stem + ".pom", pom(name, version, dependencies));
        return put(stem + ".jar", jar);
    }

    void deploySnapshot(String timestamp, int build) throws IOException {
        String stem = "app/1.0-SNAPSHOT/app-1.0-" + timestamp + "-" + build;
        String component = "mycelium.component;mycelium.component=app;version:Version=1.0.0.SNAPSHOT";
        put(stem + ".jar", bundle("app", "1.0.0.SNAPSHOT", "Provide-Capability", component));
        put(stem + ".pom", pom("app", "1.0-SNAPSHOT"));
        put("app/1.0-SNAPSHOT/maven-metadata.xml", """
                <metadata><versioning><snapshot><timestamp>%s</timestamp><buildNumber>%d</buildNumber></snapshot>
                <lastUpdated>%s</lastUpdated></versioning></metadata>
                """.formatted(timestamp, build, timestamp.replace(".", "")));
    }

    Path put(String path, String text) throws IOException {
        return put(path, text.getBytes(StandardCharsets.UTF_8));
    }

    /// Writes a file and its checksum.
    Path put(String path, byte[] content) throws IOException {
        Path file = remote.resolve("org/example").resolve(path);
        Files.createDirectories(file.getParent());
        try {
            Files.writeString(
                    Path.of(file + ".sha1"),
                    HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(content)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        return Files.write(file, content);
    }

    Result convert(String... sources) throws IOException, RepositoryException {
        return convert(Set.of(), sources);
    }

    Result convert(Set<String> features, String... sources) throws IOException, RepositoryException {
        Path work = Files.createTempDirectory(directory, "work");
        return converter.convert(new Request(List.of(sources), List.of(), features, work), progress::add);
    }

    /// The bundles by `NAME VERSION`.
    static Map<String, BundleFile> byId(Result result) throws IOException {
        Map<String, BundleFile> bundles = new TreeMap<>();
        for (BundleFile bundle : result.bundles()) {
            Map<String, String> headers = Jars.headers(bundle.file());
            bundles.put(Jars.symbolicName(headers) + " " + headers.get("Bundle-Version"), bundle);
        }
        return bundles;
    }

    static Map<String, String> headers(Result result, String id) throws IOException {
        return Jars.headers(byId(result).get(id).file());
    }
}
