package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import network.mycelium.node.command.AnswerSchema;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Json;
import org.json.JSONObject;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs that were written for a release work with every later one. `bnd/baseline` has what was ever offered to
/// them:
/// what is new passes, and what is gone or changed fails, whatever the version. `-Dapi.record=true` adds what is new.
@Tag("core")
@Tag("smoke")
class ClientBaselineIT {
    private static final Path BASELINES = ForeignPeers.checkout().resolve("bnd/baseline");
    private static final Path STRICTER = BASELINES.resolve("stricter-access.txt");
    private static final Baseline HTTP = new Baseline(BASELINES.resolve("clients/http.txt"), STRICTER);
    private static final Baseline NODE = new Baseline(BASELINES.resolve("clients/node.txt"), STRICTER);
    private static final boolean RECORD = Boolean.getBoolean("api.record");

    private static ClientApi offered;
    private static ClientApi interfaces;

    /// As a node would describe it that has all components: its commands are asked what they are.
    @BeforeAll
    static void ask() throws Exception {
        try (var bundled = BundledCommands.read()) {
            List<CommandList> commands = bundled.lists();
            interfaces = NodeInterfaces.of(ForeignPeers.checkout(), bundled.jars(), commands);
            offered = ClientApi.of(new JSONObject(described(bundled.loader(), commands)));
            // Those that are for the node's own shell are in no description of its API.
            commands.forEach(list -> list.commands().stream()
                    .filter(command -> command.local() && !command.answer().isEmpty())
                    .forEach(command -> offered.answer(
                            "mycelium %s %s --json".formatted(list.scope(), command.name()),
                            new JSONObject(Json.write(AnswerSchema.of(command.answer()))))));
        }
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

    /// What the HTTP API was recorded to offer.
    static ClientApi recorded() throws IOException {
        return ClientApi.parse(Files.readString(HTTP.file()));
    }

    @Test
    void no_route_and_no_json_field_is_gone() throws Exception {
        assertThat(offered.lines())
                .hasSizeGreaterThan(500)
                .containsEntry("GET /component/list", "read-only")
                .containsEntry("GET /component/list 200[].name", "string")
                .containsKeys("GET /ipfs/stat", "GET /container/services", "GET /events");
        assertThat(HTTP.check(offered, RECORD))
                .as("programs rely on these: keep them, if need be as aliases")
                .isEmpty();
    }

    @Test
    void no_command_option_setting_protocol_or_method_of_the_test_kit_is_gone() throws Exception {
        assertThat(interfaces.lines())
                .containsEntry("command node backup --passphrase-file", "option")
                .containsEntry("command ipfs pin ls", "word")
                .containsEntry("script restore", "command")
                .containsEntry("component ipfs", "bundled")
                .containsEntry("setting network.mycelium.component.director patience.seconds", "Integer")
                .containsEntry("protocol /mycelium/blobs/1.0.0", "spoken")
                .containsEntry("message mycelium.repository.v1.BlobRequest 2", "uint64")
                .containsEntry("kit NodeProcess.kill()", "void");
        assertThat(NODE.check(interfaces, RECORD))
                .as("scripts, settings files and other nodes rely on these: keep them, if need be as aliases")
                .isEmpty();
    }

    @Test
    void recording_adds_entries_and_drops_none(@TempDir Path temp) throws Exception {
        String before = "GET /a: read-only\nGET /a ?old: boolean\n";
        var baseline = new Baseline(
                Files.writeString(temp.resolve("baseline"), before),
                Files.writeString(temp.resolve("stricter"), "# A reason.\nGET /a: full\nGET /a ?old: full\n"));

        assertThat(baseline.check(ClientApi.parse("GET /a: read-only\nGET /a ?new: boolean"), true))
                .containsExactly("GET /a ?old: boolean is gone");
        assertThat(baseline.file()).hasContent(before);

        String after = "GET /a: full\nGET /a ?new: boolean\nGET /a ?old: boolean\n";
        assertThat(baseline.check(ClientApi.parse(after), true)).isEmpty();
        assertThat(baseline.file()).hasContent(after);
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
