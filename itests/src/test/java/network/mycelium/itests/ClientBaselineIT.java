package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.bnd.CommandLister;
import network.mycelium.node.command.AnswerSchema;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Json;
import org.json.JSONObject;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Programs that were written for a node go on with the next two minor versions. `bnd/baseline/clients/` has what each
/// minor version offered them: what is new passes, what is gone or is something else fails. `-Dapi.record=true` writes
/// the record of this version anew.
@Tag("core")
@Tag("smoke")
class ClientBaselineIT {
    private static final Path RECORDS = ForeignPeers.checkout().resolve("bnd/baseline/clients");
    private static final int KEPT_FOR = 2;
    private static final Pattern GROUP = Pattern.compile(
            "(?s)provide interface=\"" + Pattern.quote(CommandLister.GROUP) + "\".*?implementation class=\"([^\"]+)\"");

    private static ClientApi offered;

    /// As a node would describe it that has all components: its commands are asked what they are.
    @BeforeAll
    static void ask() throws Exception {
        List<Path> jars;
        try (Stream<Path> files = Files.walk(Core.dist())) {
            jars = files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        try (var loader = new URLClassLoader(urls.toArray(URL[]::new), ClientBaselineIT.class.getClassLoader())) {
            List<CommandList> commands = new ArrayList<>();
            for (Path jar : jars) {
                for (String group : groups(jar)) {
                    commands.add(((CommandGroup) CommandLister.unconstructed(loader.loadClass(group))).commands());
                }
            }
            offered = ClientApi.of(new JSONObject(described(loader, commands)));
            // Those that are for the node's own shell are in no description of its API.
            commands.forEach(list -> list.commands().stream()
                    .filter(command -> command.local() && !command.answer().isEmpty())
                    .forEach(command -> offered.answer(
                            "mycelium %s %s --json".formatted(list.scope(), command.name()),
                            new JSONObject(Json.write(AnswerSchema.of(command.answer()))))));
        }
    }

    /// The classes of a bundle's command groups.
    private static List<String> groups(Path file) throws IOException {
        List<String> groups = new ArrayList<>();
        try (var jar = new JarFile(file.toFile())) {
            for (JarEntry entry : (Iterable<JarEntry>) jar.stream()::iterator) {
                if (entry.getName().matches("OSGI-INF/[^/]+\\.xml")) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        Matcher group = GROUP.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8));
                        while (group.find()) {
                            groups.add(group.group(1));
                        }
                    }
                }
            }
        }
        return groups;
    }

    /// By the bundle that describes a running node's.
    private static String described(ClassLoader loader, List<CommandList> commands) throws Exception {
        Constructor<?> routes =
                loader.loadClass("network.mycelium.http.command.CommandRoutes").getDeclaredConstructor();
        routes.setAccessible(true);
        Constructor<?> openApi = loader.loadClass("network.mycelium.http.command.OpenApi")
                .getDeclaredConstructor(routes.getDeclaringClass(), String.class);
        openApi.setAccessible(true);
        Method describe = openApi.getDeclaringClass().getDeclaredMethod("describe", List.class);
        describe.setAccessible(true);
        return (String) describe.invoke(openApi.newInstance(routes.newInstance(), "0"), commands);
    }

    private static int[] version() throws IOException {
        String[] parts = Files.readString(Core.dist().resolve("core/00-core/version"))
                .strip()
                .split("\\.");
        return new int[] {Integer.parseInt(parts[0]), Integer.parseInt(parts[1])};
    }

    private static Path record(int major, int minor) {
        return RECORDS.resolve("%d.%d.txt".formatted(major, minor));
    }

    /// What this version was recorded to offer.
    static ClientApi recorded() throws IOException {
        int[] version = version();
        return ClientApi.parse(Files.readString(record(version[0], version[1])));
    }

    @Test
    void programs_for_the_last_two_minor_versions_find_all_that_they_know() throws Exception {
        assertThat(offered.lines())
                .hasSizeGreaterThan(500)
                .containsEntry("GET /component/list", "read-only")
                .containsEntry("GET /component/list 200[].name", "string")
                .containsKeys("GET /ipfs/stat", "GET /container/services", "GET /events");
        int[] version = version();
        if (Boolean.getBoolean("api.record")) {
            Files.createDirectories(RECORDS);
            Files.writeString(record(version[0], version[1]), offered.text());
        }
        assertThat(record(version[0], version[1]))
                .as("write what this version offers with -Dapi.record=true")
                .exists();
        for (int minor = Math.max(0, version[1] - KEPT_FOR); minor <= version[1]; minor++) {
            Path file = record(version[0], minor);
            if (Files.exists(file)) {
                assertThat(offered.lacks(ClientApi.parse(Files.readString(file))))
                        .as("programs for %d.%d rely on that (CONTRIBUTING.md, Clients)", version[0], minor)
                        .isEmpty();
            }
        }
    }

    @Test
    void a_record_reads_as_it_was_written() {
        assertThat(ClientApi.parse(offered.text())).isEqualTo(offered);
    }

    @Test
    void what_is_gone_or_something_else_is_told_and_what_is_new_is_not() {
        var before = new ClientApi(new TreeMap<>(offered.lines()));
        var now = new ClientApi(new TreeMap<>(offered.lines()));
        now.lines().put("GET /component/list 200[].colour", "string");
        assertThat(now.lacks(before)).isEmpty();
        assertThat(before.lacks(now)).containsExactly("GET /component/list 200[].colour: string is gone");

        now.lines().put("GET /component/list 200[].name", "integer");
        now.lines().remove("GET /component/list 200[].version");
        now.lines().put("GET /component/list", "full");
        now.lines().put("GET /component/info ?word", "0..7");
        assertThat(now.lacks(before))
                .containsExactlyInAnyOrder(
                        "GET /component/list: full, and was read-only",
                        "GET /component/list 200[].name: integer, and was string",
                        "GET /component/list 200[].version: string is gone");
    }
}
