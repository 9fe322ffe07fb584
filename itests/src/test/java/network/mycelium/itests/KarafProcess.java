package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Apache Karaf on the Java of the tests, with an agent that takes commands on the standard input.
final class KarafProcess implements AutoCloseable {
    static final String VERSION = "4.4.10";
    static final String ARCHIVE = "org.apache.karaf:apache-karaf:" + VERSION + ":tar.gz";

    private final Path home;
    private final Process process;
    private final BufferedReader output;
    private final Writer input;

    /// @param settings contents by the names of files in `etc`
    KarafProcess(Path archive, Path home, Map<String, String> settings) throws Exception {
        this.home = Files.createDirectories(home);
        Process tar = new ProcessBuilder("tar", "xzf", archive.toString(), "--strip-components=1")
                .directory(home.toFile())
                .start();
        assertThat(tar.waitFor()).isZero();
        for (var file : settings.entrySet()) {
            Files.writeString(home.resolve("etc").resolve(file.getKey()), file.getValue());
        }
        configure();
        installAgent();
        var builder = new ProcessBuilder(home.resolve("bin/karaf").toString(), "daemon").redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // Karaf's default options allow a security manager, with which Java 25 does not start.
        builder.environment().put("JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx1g");
        process = builder.start();
        output = process.inputReader();
        input = process.outputWriter();
    }

    private void configure() throws IOException {
        // Karaf has no execution environment for Java 25.
        append(
                "custom.properties",
                "eecap-%d = ${eecap-21}".formatted(Runtime.version().feature()));
        // Its Event Admin would ask for the caller's subject, which throws on Java 25.
        append("custom.properties", "org.apache.felix.eventadmin.AddSubject = false");
        append("org.apache.felix.eventadmin.impl.EventAdmin.cfg", "org.apache.felix.eventadmin.AddSubject = false");
        append("org.ops4j.pax.logging.cfg", "log4j2.pattern = %d %p %c %m%n");
        // Nothing listens but the JMX connector, on loopback.
        append("custom.properties", "karaf.shutdown.port = -1");
        append("org.apache.karaf.management.cfg", "rmiRegistryPort = " + KarafFeaturesIT.freePort());
        append("org.apache.karaf.management.cfg", "rmiServerPort = " + KarafFeaturesIT.freePort());
        edit("org.apache.karaf.features.cfg", "\\s+ssh/\\S+ \\\\", "");
        // Only the first repository, which is Maven Central.
        edit("org.ops4j.pax.url.mvn.cfg", "(@id=central)(,\\s*\\\\\\s+[^,\\s]+)*", "$1");
    }

    private void installAgent() throws Exception {
        List<Path> libraries;
        try (Stream<Path> files = Files.walk(home.resolve("system"))) {
            libraries = files.filter(file -> file.toString().matches(".*(features\\.core|configadmin)-[0-9.]+jar"))
                    .toList();
        }
        Path agent = ProbeBundle.build(
                home.resolve("agent"),
                "agent.Agent",
                KarafRow.resource("Agent.java.txt"),
                libraries,
                Map.of(),
                Map.of());
        Files.copy(agent, home.resolve("deploy/agent.jar"));
    }

    private void append(String file, String line) throws IOException {
        Files.writeString(home.resolve("etc").resolve(file), "\n" + line + "\n", StandardOpenOption.APPEND);
    }

    private void edit(String file, String pattern, String replacement) throws IOException {
        Path path = home.resolve("etc").resolve(file);
        String before = Files.readString(path);
        assertThat(before).containsPattern(pattern);
        Files.writeString(path, before.replaceAll(pattern, replacement));
    }

    /// @return `ok`, the probe's result, or a failure with its stack trace
    synchronized String send(String... words) throws IOException {
        input.write(String.join(" ", words) + "\n");
        input.flush();
        var other = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith("agent ")) {
                return line.substring("agent ".length()).replace('\t', '\n');
            }
            other.append(line).append('\n');
        }
        throw new IOException("Karaf ended: " + other);
    }

    String log() throws IOException {
        return Files.readString(home.resolve("data/log/karaf.log"));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
