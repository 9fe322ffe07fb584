package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.EmbeddedResource;
import aQute.bnd.osgi.Jar;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.osgi.framework.Bundle;

/// Builds a bundle as Karaf's users do: for Java 17, with the imports that bnd computes.
final class ProbeBundle {
    private ProbeBundle() {}

    /// @param activator the full name of the source's class; its package is the bundle's name
    /// @param files contents by path
    static Path build(
            Path directory,
            String activator,
            String source,
            List<Path> libraries,
            Map<String, String> headers,
            Map<String, String> files)
            throws Exception {
        String name = activator.substring(0, activator.lastIndexOf('.'));
        Path classes = Files.createDirectories(directory.resolve("classes"));
        Path file = Files.writeString(directory.resolve(activator.substring(name.length() + 1) + ".java"), source);
        List<Path> classPath = new ArrayList<>(libraries);
        classPath.add(Path.of(
                Bundle.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
        String path = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        // Without a source path, javac would compile the sources that some jars contain.
        String[] arguments = {
            "-proc:none", "--release", "17", "-sourcepath", "", "-d", classes.toString(), "-cp", path, file.toString()
        };
        var errors = new ByteArrayOutputStream();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments))
                .as("%s", errors)
                .isZero();
        try (var builder = new Builder()) {
            builder.addClasspath(classes.toFile());
            for (Path jar : classPath) {
                builder.addClasspath(jar.toFile());
            }
            builder.setProperty("Bundle-SymbolicName", name);
            builder.setProperty("Bundle-Version", "1.0.0");
            builder.setProperty("Bundle-License", "MIT");
            builder.setProperty("Bundle-Activator", activator);
            builder.setProperty("Private-Package", name);
            builder.setProperty("-contract", "!*");
            builder.setProperty("-noimportjava", "true");
            headers.forEach(builder::setProperty);
            Jar jar = builder.build();
            assertThat(builder.getErrors()).isEmpty();
            files.forEach((place, content) -> jar.putResource(place, new EmbeddedResource(content, 0)));
            Path bundle = directory.resolve(name + ".jar");
            jar.write(bundle.toFile());
            return bundle;
        }
    }
}
