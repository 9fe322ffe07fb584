package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.setting.Metatype;

/// What scripts, settings files, other nodes and other projects' tests rely on, a line for each thing: commands and
/// their options, components, settings, protocols, the fields of messages, and the test kit.
final class NodeInterfaces {
    private static final Pattern PROTOCOL = Pattern.compile(
            "(?<![a-z/}])(/mycelium/[a-z0-9./%-]+|/(ipfs|meshsub|yamux|tls|multistream|perf)(/[a-z]+)*/\\d[\\d.]*|/noise\\b)");
    private static final Pattern COMPONENT = Pattern.compile("mycelium\\.component=\"?([\\w.-]+)");
    private static final Pattern SCRIPT_COMMAND = Pattern.compile("(?m)^  ([a-z-]+) (?!\\.\\.\\.)");
    private static final Pattern SUBCOMMAND = Pattern.compile("(?:^\\[?| \\| )([a-z][a-z-]*)(?=[ \\]]|$)");
    private static final Pattern PROTO_STATEMENT = Pattern.compile("\\s*([^{};]*?)\\s*([{};])");
    private static final Pattern PROTO_FIELD = Pattern.compile("(?:(.+) )?\\w+ = (\\d+)( \\[.*)?");

    private final SortedMap<String, String> lines = new TreeMap<>();

    private NodeInterfaces() {}

    /// @param checkout a built one
    /// @param jars of its distribution
    static ClientApi of(Path checkout, List<Path> jars, List<CommandList> commands) throws IOException {
        var all = new NodeInterfaces();
        commands.forEach(list -> list.commands().forEach(command -> all.command(list.scope(), command)));
        all.script(Files.readString(checkout.resolve("mycelium")));
        for (Path jar : jars) {
            all.bundle(jar);
        }
        for (Path schema : schemas(checkout)) {
            all.schema(Files.readString(schema));
        }
        new ClassFileImporter()
                .importPath(checkout.resolve("itests/kit/target/classes"))
                .forEach(all::kit);
        return new ClientApi(all.lines);
    }

    private void command(String scope, Command command) {
        String name = "command %s %s".formatted(scope, command.name());
        lines.put(name, command.least() + ".." + (command.most() == Integer.MAX_VALUE ? "" : command.most()));
        command.flags().forEach(flag -> lines.put(name + " " + flag, "flag"));
        command.valued().forEach(option -> lines.put(name + " " + option, "option"));
        SUBCOMMAND.matcher(command.usage()).results().forEach(word -> lines.put(name + " " + word.group(1), "word"));
        command.declaration().subcommands().forEach(subcommand -> {
            lines.put(name + " " + subcommand.name(), "word");
            subcommand.declaration().aliases().forEach(alias -> lines.put(name + " " + alias, "word"));
        });
        command.declaration().arguments().stream()
                .limit(1)
                .flatMap(first -> first.type().keywords().stream())
                .forEach(keyword -> lines.put(name + " " + keyword, "word"));
        command.declaration()
                .aliases()
                .forEach(alias -> lines.put("command %s %s".formatted(scope, alias), lines.get(name)));
    }

    private void script(String script) {
        String usage = script.substring(script.indexOf("usage() {"), script.indexOf("\nUSAGE\n"));
        SCRIPT_COMMAND
                .matcher(usage.substring(usage.indexOf("Usage:")))
                .results()
                .forEach(command -> lines.put("script " + command.group(1), "command"));
    }

    private void bundle(Path file) throws IOException {
        try (var jar = new JarFile(file.toFile())) {
            COMPONENT
                    .matcher(
                            String.valueOf(jar.getManifest().getMainAttributes().getValue("Provide-Capability")))
                    .results()
                    .forEach(component -> lines.put("component " + component.group(1), "bundled"));
            for (JarEntry entry : Collections.list(jar.entries())) {
                try (InputStream in = jar.getInputStream(entry)) {
                    if (entry.getName().matches(Metatype.FOLDER + "/.+\\.xml")) {
                        Metatype.read(in).forEach(this::settings);
                    } else {
                        protocols(entry.getName(), in);
                    }
                }
            }
        }
    }

    private void protocols(String name, InputStream in) throws IOException {
        if (name.matches("network/mycelium/.+\\.class")) {
            PROTOCOL.matcher(new String(in.readAllBytes(), ISO_8859_1))
                    .results()
                    .forEach(protocol -> lines.put("protocol " + protocol.group(1), "spoken"));
        }
    }

    private void settings(String pid, Metatype described) {
        described.settings().forEach((key, setting) -> {
            String name = "setting %s %s".formatted(pid, key);
            lines.put(name, setting.type() + (setting.several() ? "[]" : ""));
            setting.options().forEach(value -> lines.put(name + "=" + value, "value"));
        });
    }

    private static List<Path> schemas(Path checkout) throws IOException {
        List<String> modules = Pattern.compile("<module>(.+)</module>")
                .matcher(Files.readString(checkout.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();
        Stream.Builder<Path> schemas = Stream.builder();
        for (String module : modules) {
            Path resources = checkout.resolve(module).resolve("src/main/resources");
            if (Files.isDirectory(resources)) {
                try (Stream<Path> files = Files.walk(resources)) {
                    files.filter(file -> file.toString().endsWith(".proto")).forEach(schemas);
                }
            }
        }
        return schemas.build().toList();
    }

    /// By number and type: the name of a field is not on the wire.
    private void schema(String text) {
        Deque<String> scope = new ArrayDeque<>();
        Matcher statement = PROTO_STATEMENT.matcher(text.replaceAll("//.*", "").replaceAll("\\s+", " "));
        while (statement.find()) {
            String[] words = statement.group(1).split(" ");
            Matcher field = PROTO_FIELD.matcher(statement.group(1));
            if (statement.group(2).equals("}")) {
                scope.removeLast();
            } else if (words[0].equals("package")) {
                scope.add(words[1]);
            } else if (statement.group(2).equals("{")) {
                scope.add(words[0].equals("oneof") ? "" : "." + words[1]);
            } else if (field.matches()) {
                lines.put(
                        "message %s %s".formatted(String.join("", scope), field.group(2)),
                        field.group(1) == null ? "value" : field.group(1).replace("optional ", ""));
            }
        }
    }

    private void kit(JavaClass type) {
        if (!type.getModifiers().contains(JavaModifier.PUBLIC)) {
            return;
        }
        for (JavaMember member : type.getMembers()) {
            if (member.getModifiers().contains(JavaModifier.PUBLIC)) {
                lines.put(
                        "kit " + member.getFullName().replace("network.mycelium.testkit.", ""),
                        member instanceof JavaMethod method
                                ? method.getRawReturnType().getSimpleName()
                                : "public");
            }
        }
    }
}
