package network.mycelium.itests;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.bnd.CommandLister;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;

/// The commands of all bundles of the distribution, read from their classes without a node.
record BundledCommands(List<Path> jars, URLClassLoader loader, List<Group> groups) implements AutoCloseable {
    private static final Pattern GROUP = Pattern.compile(
            "(?s)provide interface=\"" + Pattern.quote(CommandLister.GROUP) + "\".*?implementation class=\"([^\"]+)\"");
    private static final Pattern COMPONENT = Pattern.compile("mycelium\\.component=\"?([\\w.-]+)");

    /// @param component the component that provides the commands; empty for the core
    record Group(String component, CommandList commands) {}

    static List<Path> distributionJars() throws IOException {
        try (Stream<Path> files = Files.walk(Core.dist())) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    /// The component that a bundle provides; empty if it provides none.
    static String component(JarFile jar) throws IOException {
        Matcher component = COMPONENT.matcher(
                String.valueOf(jar.getManifest().getMainAttributes().getValue("Provide-Capability")));
        return component.find() ? component.group(1) : "";
    }

    static BundledCommands read() throws Exception {
        List<Path> jars = distributionJars();
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        var loader = new URLClassLoader(urls.toArray(URL[]::new), BundledCommands.class.getClassLoader());
        List<Group> groups = new ArrayList<>();
        for (Path file : jars) {
            try (var jar = new JarFile(file.toFile())) {
                String name = component(jar);
                for (String type : groupClasses(jar)) {
                    var group = (CommandGroup) CommandLister.unconstructed(loader.loadClass(type));
                    groups.add(new Group(name, group.commands()));
                }
            }
        }
        return new BundledCommands(jars, loader, groups);
    }

    private static List<String> groupClasses(JarFile jar) throws IOException {
        List<String> classes = new ArrayList<>();
        for (JarEntry entry : Collections.list(jar.entries())) {
            if (entry.getName().matches("OSGI-INF/[^/]+\\.xml")) {
                try (InputStream in = jar.getInputStream(entry)) {
                    GROUP.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                            .results()
                            .forEach(group -> classes.add(group.group(1)));
                }
            }
        }
        return classes;
    }

    List<CommandList> lists() {
        return groups.stream().map(Group::commands).toList();
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
