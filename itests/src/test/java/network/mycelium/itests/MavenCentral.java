package network.mycelium.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Fetches jars with Maven itself, so that its settings, mirrors and local repository apply.
final class MavenCentral {
    private MavenCentral() {}

    /// @param coordinates each `GROUP:ARTIFACT:VERSION`
    /// @return copies in the directory, by coordinates
    static Map<String, Path> fetch(List<String> coordinates, Path directory) throws IOException, InterruptedException {
        Map<String, Path> jars = new LinkedHashMap<>();
        coordinates.forEach(one -> jars.put(
                one, directory.resolve(one.substring(one.indexOf(':') + 1).replace(':', '-') + ".jar")));
        String items = coordinates.stream()
                .map(one -> one.split(":", 3))
                .map(parts ->
                        "<artifactItem><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></artifactItem>"
                                .formatted(parts[0], parts[1], parts[2]))
                .collect(Collectors.joining("\n"));
        Path pom = Files.writeString(Files.createDirectories(directory).resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>test</groupId><artifactId>fetch</artifactId><version>1</version><packaging>pom</packaging>
                  <build><plugins><plugin>
                    <artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
                    <configuration>
                      <outputDirectory>${project.basedir}</outputDirectory><artifactItems>%s</artifactItems>
                    </configuration>
                  </plugin></plugins></build>
                </project>""".formatted(items));
        Path log = directory.resolve("maven.log");
        // `./mycelium test` names the Maven that it runs on.
        Process maven = new ProcessBuilder(
                        System.getenv().getOrDefault("mvn", "mvn"),
                        "--batch-mode",
                        "--quiet",
                        "--file",
                        pom.toString(),
                        "dependency:copy")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!maven.waitFor(8, TimeUnit.MINUTES) || maven.exitValue() != 0) {
            maven.destroyForcibly();
            throw new IOException("Maven did not fetch the jars: " + Files.readString(log));
        }
        return jars;
    }
}
