package network.mycelium.bnd;

import aQute.bnd.header.Attrs;
import aQute.bnd.header.Parameters;
import aQute.bnd.osgi.Analyzer;
import aQute.bnd.osgi.Clazz;
import aQute.bnd.osgi.Constants;
import aQute.bnd.osgi.Descriptors.TypeRef;
import aQute.bnd.osgi.Jar;
import aQute.bnd.service.AnalyzerPlugin;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Lists the shell commands of a component in the manifest of its root bundle, one capability `mycelium.command`
/// each, so that an index has them and a node knows them before it loads the component.
///
/// They are what the bundle's command groups say, so nobody keeps a second list. Groups are asked by
/// [CommandLister], in a process of its own: the bundle is built for a Java that may be newer than the one which
/// runs Maven.
public final class CommandCapabilities implements AnalyzerPlugin {
    static final String NAMESPACE = "mycelium.command";
    private static final String COMPONENT = "mycelium.component";
    private static final long SECONDS = 60;

    @Override
    public boolean analyzeJar(Analyzer analyzer) throws Exception {
        if (!analyzer.getProvideCapability().containsKey(COMPONENT)) {
            return false;
        }
        List<String> groups = analyzer.getClasses("", "CONCRETE", "IMPLEMENTS", CommandLister.GROUP).stream()
                .map(Clazz::getClassName)
                .map(TypeRef::getFQN)
                .sorted()
                .toList();
        if (!groups.isEmpty()) {
            Path work = Files.createTempDirectory("commands");
            try {
                add(analyzer, ask(analyzer, groups, work));
            } finally {
                delete(work);
            }
        }
        return false;
    }

    private static void add(Analyzer analyzer, List<String> lines) {
        var listed = new Parameters();
        for (String line : lines) {
            String[] parts = line.split("\t", -1);
            var attributes = new Attrs();
            attributes.put(NAMESPACE, parts[0]);
            for (int i = 1; i < parts.length; i += 2) {
                attributes.put(parts[i], parts[i + 1]);
            }
            listed.add(NAMESPACE, attributes);
        }
        String there = analyzer.getProperty(Constants.PROVIDE_CAPABILITY);
        // bnd would expand macros in help texts, and replace " ./" with the directory of the build.
        String literal = listed.toString().replace("$", "\\$").replace("./", ".${def;mycelium.nothing}/");
        analyzer.setProperty(Constants.PROVIDE_CAPABILITY, there + "," + literal);
    }

    /// @return what [CommandLister] wrote
    private static List<String> ask(Analyzer analyzer, List<String> groups, Path work) throws Exception {
        Path classes = work.resolve("classes");
        // As they will be in the bundle, with all that is embedded.
        analyzer.getJar().writeFolder(classes.toFile());
        copyLister(classes);
        List<String> path = new ArrayList<>(List.of(classes.toString()));
        for (Jar jar : analyzer.getClasspath()) {
            File source = jar.getSource();
            if (source != null) {
                path.add(source.toString());
            }
        }
        Path listing = work.resolve("listing");
        Path output = work.resolve("output");
        List<String> command = new ArrayList<>(List.of(
                JavaHome.newest().resolve("bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-classpath",
                String.join(File.pathSeparator, path),
                CommandLister.class.getName(),
                listing.toString()));
        command.addAll(groups);
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            analyzer.error("%s did not tell their commands within %d seconds", groups, SECONDS);
            return List.of();
        }
        if (process.exitValue() != 0) {
            analyzer.error(
                    "The commands of this component cannot be listed in its manifest. %s", Files.readString(output));
            return List.of();
        }
        return Files.readAllLines(listing);
    }

    /// bnd loads plugins in a way that does not tell where they are.
    private static void copyLister(Path classes) throws IOException {
        String file = CommandLister.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(classes.resolve(file).getParent());
        try (InputStream in = CommandLister.class.getClassLoader().getResourceAsStream(file)) {
            Files.copy(in, classes.resolve(file));
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(file);
            }
        }
    }
}
