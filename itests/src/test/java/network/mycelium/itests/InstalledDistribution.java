package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The distribution as a user has it after installation: with its runtime and SDK, and no checkout.
///
/// @param user the user's home directory
record InstalledDistribution(Path directory, Path user) {
    /// @param output stdout and stderr
    record Result(int exit, String output) {
        Result ok() {
            assertThat(exit).as(output).isZero();
            return this;
        }
    }

    /// What the archive contains, without the time to pack and unpack it.
    static InstalledDistribution create(Path scratch, Path user) throws Exception {
        return new InstalledDistribution(dist(scratch, "directory"), withMavenRepository(user));
    }

    /// Runs `mycelium dist`.
    ///
    /// @return the package
    static Path dist(Path scratch, String kind, Object... options) throws Exception {
        Path target = Files.createDirectories(scratch.resolve("packages"));
        // Saves a run of Maven.
        Files.writeString(target.resolve("mycelium-sbom.json"), "{}");
        String last = tryDist(Stream.concat(Stream.of(kind, "--to", target), Stream.of(options))
                        .toArray())
                .ok()
                .output()
                .lines()
                .toList()
                .getLast();
        return Path.of(last.substring(0, last.indexOf(": ")));
    }

    static Result tryDist(Object... arguments) throws Exception {
        Path checkout = ForeignPeers.checkout();
        var environment = Map.of(
                "checkout", checkout.toString(),
                "dist", Core.dist().toString(),
                "java_home", System.getProperty("java.home"));
        return execute(
                environment,
                Stream.concat(Stream.of(checkout.resolve("scripts/dist")), Stream.of(arguments))
                        .toArray());
    }

    /// Gives the user a Maven repository that shares this machine's downloads, and has nothing of Mycelium.
    private static Path withMavenRepository(Path user) throws IOException {
        Path own = Files.createDirectories(user.resolve(".m2/repository"));
        Path shared = Path.of(System.getProperty(
                "maven.repo.local", mavenHome().resolve("repository").toString()));
        try (Stream<Path> groups = Files.list(shared)) {
            for (Path group : groups.filter(path -> !path.endsWith("network")).toList()) {
                Files.createSymbolicLink(own.resolve(group.getFileName()), group);
            }
        }
        return user;
    }

    private static Path mavenHome() {
        return Path.of(System.getProperty("user.home"), ".m2");
    }

    Path script() {
        return directory.resolve("mycelium");
    }

    Path nodeHome() {
        return user.resolve(".mycelium/node");
    }

    /// Of the user's shell.
    Map<String, String> environment() {
        return Map.of(
                "HOME", user.toString(),
                "JAVA_HOME", System.getProperty("java.home"),
                "MAVEN_USER_HOME", mavenHome().toString(),
                "MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -Dmaven.repo.local=" + user.resolve(".m2/repository"));
    }

    /// Runs `mycelium` as the user.
    Result run(Object... arguments) throws Exception {
        Map<String, String> environment = new HashMap<>(environment());
        environment.put("MYCELIUM_HOME", nodeHome().toString());
        return execute(
                environment,
                Stream.concat(Stream.of(script()), Stream.of(arguments)).toArray());
    }

    static Result execute(Map<String, String> environment, Object... command) throws Exception {
        List<String> words = Stream.of(command).map(Object::toString).toList();
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().keySet().removeAll(List.of("MYCELIUM_HOME", "MYCELIUM_JAVA_HOME", "MYCELIUM_KEYS"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = String.join("\n", process.inputReader().lines().toList());
        return new Result(process.waitFor(), output);
    }
}
