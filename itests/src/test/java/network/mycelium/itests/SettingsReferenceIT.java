package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.Setting;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `docs/settings.md` is generated from the metatypes of the distribution's bundles. `-Dapi.record=true` writes it.
@Tag("core")
class SettingsReferenceIT {
    private static final Path PAGE = ForeignPeers.checkout().resolve("docs/settings.md");
    private static final String HEAD = """
            # Settings reference

            Change a setting with `mycelium node config PID KEY=VALUE`, or in a [settings file](configuration.md#settings-files).
            Each heading is a PID. Changes apply at once unless noted. Commas separate the values of a list.
            This page is generated from the metatypes of the bundles.
            """;

    /// @param component the component that reads the settings; empty for the core
    private record Group(String component, Metatype metatype) {}

    private static final Map<String, Group> GROUPS = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        for (Path file : BundledCommands.distributionJars()) {
            try (var jar = new JarFile(file.toFile())) {
                String component = BundledCommands.component(jar);
                for (JarEntry entry : Collections.list(jar.entries())) {
                    if (entry.getName().matches(Metatype.FOLDER + "/network\\.mycelium\\..*\\.xml")) {
                        try (InputStream in = jar.getInputStream(entry)) {
                            Metatype.read(in).forEach((pid, type) -> GROUPS.put(pid, new Group(component, type)));
                        }
                    }
                }
            }
        }
    }

    @Test
    void the_reference_matches_the_metatypes() throws IOException {
        var page = new StringBuilder(HEAD);
        GROUPS.forEach((pid, group) -> page.append(section(pid, group)));

        if (Boolean.getBoolean("api.record")) {
            Files.writeString(PAGE, page);
        }
        assertThat(Files.readString(PAGE))
                .as("docs/settings.md is out of date: generate it with -Dapi.record=true")
                .isEqualTo(page.toString());
    }

    @Test
    void each_setting_has_a_description() {
        assertThat(GROUPS).hasSizeGreaterThan(20);
        assertThat(GROUPS.entrySet().stream().flatMap(group -> undescribed(group.getKey(), group.getValue())))
                .as("settings without @AttributeDefinition(description = ...)")
                .isEmpty();
    }

    @Test
    void a_setting_without_a_description_is_reported() {
        var port = new Setting("port", "Integer", false, "80", " ", "", "", List.of());

        assertThat(undescribed("weather", new Group("", new Metatype(false, Map.of("port", port)))))
                .containsExactly("weather: port");
    }

    @Test
    void a_row_has_the_type_and_the_range_and_escapes_markdown() {
        var mode = new Setting("mode", "Integer", true, "1", "a | b*, as <x> or `c*`", "0", "9", List.of());

        assertThat(row(mode)).isEqualTo("| `mode` | list of integer, 0 to 9 | `1` | a \\| b\\*, as \\<x> or `c*` |\n");
    }

    private static Stream<String> undescribed(String pid, Group group) {
        return group.metatype().settings().values().stream()
                .filter(setting -> setting.meaning().isBlank())
                .map(setting -> pid + ": " + setting.name());
    }

    private static String section(String pid, Group group) {
        var text = new StringBuilder("\n## " + pid + "\n\n");
        if (!group.component().isEmpty()) {
            text.append("The component `%s` reads these settings.\n\n".formatted(group.component()));
        }
        if (group.metatype().isFactory()) {
            text.append("This is a factory PID: each configuration is named `%s~NAME`.\n\n".formatted(pid));
        }
        text.append("| Setting | Type | Default | Description |\n|---|---|---|---|\n");
        group.metatype().settings().values().forEach(setting -> text.append(row(setting)));
        return text.toString();
    }

    private static String row(Setting setting) {
        String value = setting.standard().isEmpty() ? "" : "`" + setting.standard() + "`";
        return "| `%s` | %s | %s | %s |\n".formatted(setting.name(), type(setting), value, escaped(setting.meaning()));
    }

    private static String type(Setting setting) {
        String type = switch (setting.type()) {
            case "Integer", "Long", "Short", "Byte" -> "integer";
            case "Double", "Float" -> "number";
            case "Boolean" -> "boolean";
            default -> setting.options().isEmpty() ? "string" : String.join(", ", setting.options());
        };
        String range = setting.least().isEmpty()
                ? (setting.most().isEmpty() ? "" : ", at most " + setting.most())
                : (setting.most().isEmpty()
                        ? ", at least " + setting.least()
                        : ", %s to %s".formatted(setting.least(), setting.most()));
        return (setting.several() ? "list of " : "") + type + range;
    }

    /// Every second part lies between backticks, where only `|` needs an escape.
    private static String escaped(String description) {
        String[] parts = description.replace("|", "\\|").split("`", -1);
        for (int i = 0; i < parts.length; i += 2) {
            parts[i] = parts[i].replaceAll("[*<]", "\\\\$0");
        }
        return String.join("`", parts);
    }
}
