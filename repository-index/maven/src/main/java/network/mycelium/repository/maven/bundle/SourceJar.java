package network.mycelium.repository.maven.bundle;

import aQute.bnd.version.MavenVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import network.mycelium.files.Sha256;
import org.eclipse.aether.artifact.Artifact;

/// A jar, with the name and version that it gets if it is not a bundle.
///
/// @param version in OSGi's form
/// @param build tells the builds of a SNAPSHOT apart, and sorts by age; empty for a release
public record SourceJar(Path file, String name, String version, String build) {
    private static final Pattern FILE_NAME = Pattern.compile("(.+?)[-_](\\d[^/]*)");
    private static final Pattern TIMESTAMP = Pattern.compile(".*-(\\d{8})\\.(\\d{6})-(\\d{1,9})");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    public static SourceJar of(Artifact artifact) throws IOException {
        String name = artifact.getGroupId() + "." + artifact.getArtifactId() + "." + artifact.getClassifier();
        return new SourceJar(
                artifact.getFile().toPath(),
                symbolicName(name),
                osgiVersion(artifact.getBaseVersion()),
                build(artifact));
    }

    private static String build(Artifact artifact) throws IOException {
        if (!artifact.isSnapshot()) {
            return "";
        }
        Matcher deployed = TIMESTAMP.matcher(artifact.getVersion());
        if (deployed.matches()) {
            return "%s-%s-%05d".formatted(deployed.group(1), deployed.group(2), Integer.parseInt(deployed.group(3)));
        }
        // `mvn install` gives a build no number.
        Path file = artifact.getFile().toPath();
        return TIME.format(Files.getLastModifiedTime(file).toInstant()) + "-"
                + Sha256.of(file).substring(0, 8);
    }

    /// Names a file by the Maven properties in it, else by its module name or file name.
    ///
    /// @param fileName such as `jtds-1.3.1.jar`
    public static SourceJar of(Path file, String fileName) throws IOException {
        String stem = fileName.replaceFirst("(?i)\\.[jw]ar$", "");
        Matcher parts = FILE_NAME.matcher(stem);
        Map<String, String> headers = Jars.headers(file);
        String name = headers.getOrDefault("Automatic-Module-Name", parts.matches() ? parts.group(1) : stem);
        String version = parts.matches() ? parts.group(2) : headers.getOrDefault("Implementation-Version", "0");
        Properties pom = pomProperties(file);
        if (pom.keySet().containsAll(List.of("groupId", "artifactId", "version"))) {
            name = pom.getProperty("groupId") + "." + pom.getProperty("artifactId");
            version = pom.getProperty("version");
        }
        return new SourceJar(file, symbolicName(name), osgiVersion(version), "");
    }

    /// Empty unless there is exactly one such file: a shaded jar has those of all its parts.
    private static Properties pomProperties(Path jar) throws IOException {
        var properties = new Properties();
        try (var zip = new ZipFile(jar.toFile())) {
            List<? extends ZipEntry> found = zip.stream()
                    .filter(entry -> entry.getName().matches("META-INF/maven/[^/]+/[^/]+/pom\\.properties"))
                    .toList();
            if (found.size() == 1) {
                try (InputStream in = zip.getInputStream(found.getFirst())) {
                    properties.load(in);
                }
            }
        }
        return properties;
    }

    /// The nearest valid symbolic name.
    public static String symbolicName(String text) {
        return text.replaceAll("[^\\w.-]", "_").replaceAll("\\.+", ".").replaceAll("^\\.|\\.$", "");
    }

    /// The OSGi form of a Maven version, such as `1.2.0.beta-1` for `1.2-beta-1`.
    public static String osgiVersion(String version) {
        return MavenVersion.parseMavenString(version).getOSGiVersion().toString();
    }
}
