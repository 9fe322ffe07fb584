package network.mycelium.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Fetches jars with Maven itself, so that its settings, mirrors and local repository apply.
final class MavenCentral {
    private MavenCentral() {}

    /// @param coordinates each `GROUP:ARTIFACT:VERSION[:TYPE]`
    /// @return copies in the directory, by coordinates
    static Map<String, Path> fetch(List<String> coordinates, Path directory) throws IOException, InterruptedException {
        Map<String, Path> jars = new LinkedHashMap<>();
        var items = new StringBuilder();
        for (String one : coordinates) {
            String[] parts = (one + ":jar").split(":", -1);
            jars.put(one, directory.resolve("%s-%s.%s".formatted(parts[1], parts[2], parts[3])));
            items.append("<artifactItem><groupId>%s</groupId><artifactId>%s</artifactId>".formatted(parts[0], parts[1]))
                    .append("<version>%s</version><type>%s</type></artifactItem>".formatted(parts[2], parts[3]));
        }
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
