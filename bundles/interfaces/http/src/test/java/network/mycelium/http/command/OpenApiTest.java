package network.mycelium.http.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.util.List;
import java.util.Map;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.ValueType;
import org.junit.jupiter.api.Test;

/// The description of the API is OpenAPI, and says of each command how it is called.
class OpenApiTest {
    private static final List<CommandList> COMMANDS = List.of(CommandList.of(
                    "node",
                    List.of(
                            Command.of("status", "", "How it is", 0, 0),
                            Command.of("log", "[WORD] [--lines N] [--all]", "", 0, 1)
                                    .flags("--all")
                                    .valued("--lines"),
                            Command.of("load", "NAME...", "", 1, Integer.MAX_VALUE)
                                    .flags("--force"),
                            Command.of("sign", "", "", 0, 0),
                            Command.of("trust", "", "", 0, 0)))
            .allow(Access.READ_ONLY, "status", "log")
            .answers("{home, since:time?, ...}", "status")
            .answers("no such thing", "load")
            .allow(Access.LIMITED, "load")
            .usesKey("sign")
            .localOnly("trust"));

    private static OpenAPI described() {
        var routes = new CommandRoutes(Map.of("/status", "node status", "/members", "network members"));
        SwaggerParseResult result = new OpenAPIV3Parser().readContents(new OpenApi(routes, "1.2.3").describe(COMMANDS));
        assertThat(result.getMessages()).isEmpty();
        return result.getOpenAPI();
    }

    @Test
    void each_command_that_is_offered_has_a_path_and_no_other() {
        OpenAPI document = described();
        assertThat(document.getInfo().getVersion()).isEqualTo("1.2.3");
        assertThat(document.getPaths())
                .containsOnlyKeys(
                        "/openapi.json",
                        "/events",
                        "/healthz",
                        "/status",
                        "/node/status",
                        "/node/log",
                        "/node/load",
                        "/node/sign");
        assertThat(document.getPaths().get("/status").getGet().getTags()).containsExactly("resources");
        assertThat(document.getPaths().get("/node/sign").getPost().getDescription())
                .contains("--operator");
    }

    @Test
    void what_looks_has_its_words_and_options_in_the_query() {
        Operation log = described().getPaths().get("/node/log").getGet();
        assertThat(log.getParameters())
                .extracting(parameter ->
                        parameter.getName() + " " + parameter.getSchema().getTypes())
                .containsExactly("word [array]", "all [boolean]", "lines [string]");
        assertThat(log.getParameters().getFirst().getSchema().getMaxItems()).isOne();
        assertThat(log.getSecurity().getFirst()).containsEntry("token", List.of("read-only"));
        assertThat(log.getResponses()).containsKeys("200", "400", "401", "403", "422", "429", "500", "504");
    }

    @Test
    void what_does_something_has_them_in_a_body_and_requires_the_access_of_its_command() {
        Operation load = described().getPaths().get("/node/load").getPost();
        Schema<?> schema =
                load.getRequestBody().getContent().get("application/json").getSchema();
        assertThat(load.getRequestBody().getRequired()).isTrue();
        assertThat(schema.getProperties()).containsOnlyKeys("words", "options");
        assertThat(schema.getRequired()).containsExactly("words");
        assertThat(load.getSecurity().getFirst()).containsEntry("token", List.of("limited"));
        assertThat(load.getResponses()).containsKeys("408", "413", "415");
    }

    @Test
    void what_a_command_says_that_it_answers_is_described_and_nonsense_is_left_out() {
        Schema<?> status = answer(described().getPaths().get("/status").getGet());
        assertThat(status.getProperties()).containsOnlyKeys("home", "since");
        assertThat(String.valueOf(status.getProperties().get("since").getTypes()))
                .contains("string", "null");
        assertThat(described()
                        .getPaths()
                        .get("/node/load")
                        .getPost()
                        .getResponses()
                        .get("200")
                        .get$ref())
                .endsWith("/200");
    }

    private static Schema<?> answer(Operation operation) {
        return operation
                .getResponses()
                .get("200")
                .getContent()
                .get("application/json")
                .getSchema();
    }

    @Test
    void declared_arguments_and_options_have_their_descriptions_and_defaults() {
        Command history = Command.named("history", "List events")
                .argument("[NAME]", "The component")
                .option("--limit|--count N", ValueType.integer(1, 99).orElse(20), "Number of events")
                .access(Access.READ_ONLY)
                .runs(a -> "");
        SwaggerParseResult result = new OpenAPIV3Parser()
                .readContents(new OpenApi(new CommandRoutes(Map.of()), "1")
                        .describe(List.of(CommandList.of("node", history))));

        assertThat(result.getMessages()).isEmpty();
        assertThat(result.getOpenAPI().getPaths().get("/node/history").getGet().getParameters())
                .extracting(parameter -> parameter.getName() + ": " + parameter.getDescription())
                .containsExactly(
                        "word: Repeat it for each argument, in their order.\n- `[NAME]`: The component",
                        "count: An alias of limit",
                        "limit: Number of events (1 to 99; default: 20)");
    }

    @Test
    void a_document_that_is_none_does_not_pass() {
        String broken = new OpenApi(new CommandRoutes(Map.of()), "1")
                .describe(COMMANDS)
                .replace("\"responses\"", "\"answers\"");
        assertThat(new OpenAPIV3Parser().readContents(broken).getMessages()).isNotEmpty();
    }
}
