package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.Jar;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import network.mycelium.bnd.CommandCapabilities;

/// A capability as `mycelium new` writes it, outside of the checkout, and built by javac and bnd as its own build does.
/// That build itself, by Maven and with its tests, is run by [DocsIT].
record NewCapability(Path folder, String name) {
    static NewCapability write(Path folder, String name) throws Exception {
        var command = new ProcessBuilder(
                ForeignPeers.checkout().resolve("scripts/new").toString(), name, folder.toString());
        command.environment().put("checkout", ForeignPeers.checkout().toString());
        command.environment().put("dist", Core.dist().toString());
        command.environment().put("java_home", System.getProperty("java.home"));
        command.environment().put("MAVEN_OPTS", "-Dmaven.repo.local=" + folder.resolveSibling("m2"));
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return new NewCapability(folder, name);
    }

    /// @return the jars of its api and its provider
    List<Path> build(String version) throws Exception {
        Path api = build("api", version, List.of());
        return List.of(api, build("provider", version, List.of(api)));
    }

    private Path build(String module, String version, List<Path> others) throws Exception {
        Path target = folder.resolve(version).resolve(module);
        Path classes = Files.createDirectories(target.resolve("classes"));
        List<String> classPath =
                new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        others.forEach(jar -> classPath.add(jar.toString()));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-parameters", "-d", classes.toString()));
        arguments.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
        try (Stream<Path> sources = Files.walk(folder.resolve(module).resolve("src/main/java"))) {
            sources.filter(file -> file.toString().endsWith(".java")).forEach(file -> arguments.add(file.toString()));
        }
        int outcome = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        assertThat(outcome).isZero();
        return bundle(module, version, classes, classPath);
    }

    private Path bundle(String module, String version, Path classes, List<String> classPath) throws Exception {
        String instructions = Files.readString(folder.resolve(module).resolve("bnd.bnd"));
        Path jar = folder.resolve(name + "." + module + "-" + version + ".jar");
        try (var builder = new Builder()) {
            builder.setProperties(properties(instructions.replace("1.0.0", version)));
            builder.addBasicPlugin(new CommandCapabilities());
            builder.setProperty("-runee", "JavaSE-25");
            builder.setProperty("-noextraheaders", "true");
            builder.setJar(new Jar(module, classes.toFile()));
            for (String entry : classPath) {
                if (new File(entry).exists()) {
                    builder.addClasspath(new File(entry));
                }
            }
            builder.build().write(jar.toFile());
            assertThat(builder.getErrors()).isEmpty();
        }
        return jar;
    }

    private static java.util.Properties properties(String text) throws IOException {
        var properties = new java.util.Properties();
        properties.load(new java.io.StringReader(text));
        return properties;
    }
}
