package network.mycelium.bnd;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.header.Parameters;
import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.Jar;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Bundles with command groups, made by bnd. The api is compiled from its sources: as a module it is built later.
class CommandCapabilitiesTest {
    private static final Path API = Path.of("../../bundles/core/node/api/src/main/java");
    private static final String COMPONENT = "mycelium.component;mycelium.component=\"weather\"";

    @TempDir
    Path temp;

    private List<String> errors = List.of();

    private static String group(String field, String summary) {
        return """
                package weather;
                import java.util.*;
                import network.mycelium.node.command.*;
                public final class Group implements CommandGroup {
                    private final String place;
                    public Group(String place) { this.place = Objects.requireNonNull(place); }
                    public CommandList commands() {
                        return CommandList.of("weather", List.of(
                                        Command.of("today", "CITY [--wind]", %s, 1, 1),
                                        Command.named("set", "Set the city").alias("move")
                                                .argument("CITY", "A \\"city\\", 100%% of $HOME").runs(a -> place)))
                                .allow(Access.READ_ONLY, "today").localOnly("set");
                    }
                    public Object run(String command, Arguments arguments, java.io.PrintStream out) { return place; }
                    %s
                }
                """.formatted(summary, field);
    }

    private Parameters build(String capabilities, String source) throws Exception {
        Path file = Files.createDirectories(temp.resolve("src/weather")).resolve("Group.java");
        Files.writeString(file, source);
        Path api = Files.createDirectories(temp.resolve("api"));
        Path classes = Files.createDirectories(temp.resolve("classes"));
        compile("-d", api.toString(), API.resolve("network/mycelium/node/command/CommandGroup.java"));
        compile("-d", api.toString(), API.resolve("network/mycelium/node/command/CommandHelp.java"));
        compile("-d", classes.toString(), file, "-cp", api.toString());
        try (var builder = new Builder()) {
            builder.addBasicPlugin(new CommandCapabilities());
            builder.setProperty("Bundle-SymbolicName", "weather");
            builder.setProperty("-runee", "JavaSE-25");
            if (!capabilities.isEmpty()) {
                builder.setProperty("Provide-Capability", capabilities);
            }
            builder.setJar(new Jar("weather", classes.toFile()));
            builder.addClasspath(api.toFile());
            Jar built = builder.build();
            errors = List.copyOf(builder.getErrors());
            String header = built.getManifest().getMainAttributes().getValue("Provide-Capability");
            return new Parameters(header == null ? "" : header);
        }
    }

    private static void compile(String option, String folder, Path source, String... more) {
        List<String> arguments = new java.util.ArrayList<>(List.of(option, folder, "-proc:none", "-sourcepath"));
        arguments.add(API.toString());
        arguments.addAll(List.of(more));
        if (more.length == 0) {
            arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
        }
        arguments.add(source.toString());
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    @Test
    void the_root_bundle_of_a_component_lists_what_its_groups_say() throws Exception {
        Parameters provided = build(COMPONENT, group("", "\"The weather; \\\"now\\\", in ${place} or ./here\""));
        assertThat(errors).isEmpty();
        assertThat(provided).containsKey("mycelium.component");
        assertThat(provided.get("mycelium.command"))
                .containsEntry("mycelium.command", "weather:today")
                .containsEntry("summary", "The weather; \"now\", in ${place} or ./here")
                .containsEntry("usage", "CITY [--wind]")
                .containsEntry("access", "read-only")
                .containsEntry("remote", "true");
        assertThat(provided.get("mycelium.command~"))
                .containsEntry("mycelium.command", "weather:set")
                .containsEntry("access", "full")
                .containsEntry("remote", "false")
                .containsEntry("aliases", "move")
                .extractingByKey("help")
                .asString()
                .endsWith("%0AArguments:%0A  CITY  A \"city\", 100%25 of $HOME");
        assertThat(provided).hasSize(3);
    }

    @Test
    void other_bundles_list_none() throws Exception {
        assertThat(build("", group("", "\"The weather\""))).isEmpty();
        assertThat(errors).isEmpty();
    }

    @Test
    void a_group_whose_commands_depend_on_its_fields_fails_the_build_and_is_told_why() throws Exception {
        build(COMPONENT, group("private String summary() { return place.strip(); }", "summary()"));
        assertThat(errors).singleElement().asString().contains("weather.Group.commands()", "no fields");
    }

    @Test
    void the_newest_java_is_found_beside_an_old_one() throws Exception {
        for (String version : List.of("17.0.2", "25.0.1", "9")) {
            Path java = Files.createDirectories(temp.resolve("jvm/" + version + "/bin"))
                    .resolve("java");
            Files.writeString(java, "");
            assertThat(java.toFile().setExecutable(true)).isTrue();
            Files.writeString(temp.resolve("jvm/" + version + "/release"), "JAVA_VERSION=\"" + version + "\"\n");
        }
        Files.createDirectory(temp.resolve("jvm/empty"));
        assertThat(JavaHome.newestIn(temp.resolve("jvm"), temp)).endsWith(Path.of("25.0.1"));
        assertThat(JavaHome.newestIn(temp.resolve("jvm/empty"), temp)).isEqualTo(temp);
        assertThat(JavaHome.newest().resolve("bin" + File.separator + "java")).exists();
    }
}
