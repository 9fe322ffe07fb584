package network.mycelium.http.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.http.command.CommandRoutes.Route;
import network.mycelium.node.command.AnswerSchema;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandHelp;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.command.Parameter;

/// Describes the API by OpenAPI 3.1: what is the same on every node stands in `openapi.json`; the operations are made
/// from the commands that there are.
final class OpenApi {
    private static final Logger LOG = System.getLogger(OpenApi.class.getName());
    private static final List<String> ERRORS = List.of("400", "401", "403", "422", "429", "500", "503", "504");
    private static final List<String> BODY_ERRORS = List.of("408", "413", "415");

    private final CommandRoutes routes;
    private final String version;

    OpenApi(CommandRoutes routes, String version) {
        this.routes = routes;
        this.version = version;
    }

    /// @return JSON
    String describe(List<CommandList> commands) {
        Map<String, Object> document = read();
        object(document, "info").put("version", version);
        Map<String, Object> paths = object(document, "paths");
        routes.all(commands).forEach((path, route) -> {
            if (route.isOffered()) {
                paths.put(path, Map.of(route.reads() ? "get" : "post", operation(path, route)));
            }
        });
        return Json.write(document);
    }

    private static Map<String, Object> read() {
        try (InputStream in = OpenApi.class.getResourceAsStream("openapi.json")) {
            return object(JsonText.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Object> object(Map<String, Object> of, String name) {
        return object(of.get(name));
    }

    @SuppressWarnings("unchecked") // as the file has it
    private static Map<String, Object> object(Object value) {
        return (Map<String, Object>) value;
    }

    private static Map<String, Object> operation(String path, Route route) {
        Command command = route.command();
        boolean resource = !path.equals(route.path());
        Map<String, Object> operation = new LinkedHashMap<>();
        operation.put("operationId", path.substring(1).replace('/', '.'));
        operation.put("tags", List.of(resource ? "resources" : route.scope()));
        operation.put("summary", command.summary());
        operation.put(
                "description",
                "%sIn a shell: `%s`.%s"
                        .formatted(
                                command.declaration().details().isEmpty()
                                        ? ""
                                        : command.declaration().details() + " ",
                                (route.name() + " " + command.usage()).strip(),
                                command.usesKey() ? " It requires a token created with --operator." : ""));
        operation.put("security", List.of(Map.of("token", List.of(route.access().text()))));
        if (route.reads()) {
            operation.put("parameters", parameters(route));
        } else {
            operation.put("requestBody", body(route));
        }
        Map<String, Object> responses = new LinkedHashMap<>();
        Stream.of(List.of("200"), ERRORS, route.reads() ? List.<String>of() : BODY_ERRORS)
                .flatMap(List::stream)
                .sorted()
                .forEach(status -> responses.put(status, Map.of("$ref", "#/components/responses/" + status)));
        if (!command.answer().isEmpty()) {
            responses.put("200", answer(route));
        }
        operation.put("responses", responses);
        return operation;
    }

    private static Map<String, Object> answer(Route route) {
        try {
            Map<String, ?> schema =
                    Map.of("schema", AnswerSchema.of(route.command().answer()));
            return Map.of("description", "Done.", "content", Map.of("application/json", schema));
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "the response schema of {0} is invalid: {1}", route.name(), e.getMessage());
            return Map.of("$ref", "#/components/responses/200");
        }
    }

    private static List<Object> parameters(Route route) {
        Command command = route.command();
        List<Object> parameters = new ArrayList<>();
        if (command.most() > 0) {
            parameters.add(Map.of(
                    "name",
                    CommandRoutes.WORD,
                    "in",
                    "query",
                    "required",
                    command.least() > 0,
                    "description",
                    "Repeat it for each argument, in their order." + arguments(route),
                    "schema",
                    words(route)));
        }
        options(route).forEach((name, schema) -> {
            Map<String, Object> parameter = new LinkedHashMap<>(Map.of("name", name, "in", "query", "schema", schema));
            Optional.ofNullable(schema.get("description")).ifPresent(text -> parameter.put("description", text));
            parameters.add(parameter);
        });
        return parameters;
    }

    private static Map<String, Object> body(Route route) {
        Command command = route.command();
        Map<String, Object> properties = new LinkedHashMap<>();
        if (command.most() > 0) {
            properties.put("words", words(route));
        }
        Map<String, Map<String, Object>> options = options(route);
        if (!options.isEmpty()) {
            properties.put("options", Map.of("type", "object", "properties", options, "additionalProperties", false));
        }
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", "object");
        schema.put("properties", properties);
        if (command.least() > 0) {
            schema.put("required", List.of("words"));
        }
        schema.put("additionalProperties", false);
        return Map.of("required", command.least() > 0, "content", Map.of("application/json", Map.of("schema", schema)));
    }

    private static Map<String, Object> words(Route route) {
        Command command = route.command();
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", "array");
        schema.put("items", Map.of("$ref", "#/components/schemas/Word"));
        schema.put("description", "The arguments, in their order." + arguments(route));
        schema.put("minItems", command.least());
        if (command.most() < Integer.MAX_VALUE) {
            schema.put("maxItems", command.most());
        }
        return schema;
    }

    /// Describes the subcommands and arguments as a Markdown list.
    private static String arguments(Route route) {
        var text = new StringBuilder();
        for (CommandHelp page : CommandHelp.of(route.scope(), route.command()).pages()) {
            boolean isSubcommand = !page.path().equals(route.name());
            if (isSubcommand) {
                text.append("\n- `%s`: %s"
                        .formatted(page.command().name(), page.command().summary()));
            }
            for (Parameter argument : page.command().declaration().arguments()) {
                text.append("\n%s- `%s`: %s"
                        .formatted(isSubcommand ? "  " : "", argument.usage(), CommandHelp.describe(argument)));
            }
        }
        return text.toString();
    }

    /// By their names without dashes, in alphabetical order. Values are strings, because most types accept units.
    private static Map<String, Map<String, Object>> options(Route route) {
        Command command = route.command();
        Map<String, Parameter> declared = CommandRoutes.options(route);
        Map<String, Map<String, Object>> options = new TreeMap<>();
        Stream.concat(command.flags().stream(), command.valued().stream()).forEach(name -> {
            Map<String, Object> schema = new LinkedHashMap<>();
            schema.put("type", command.flags().contains(name) ? "boolean" : "string");
            Parameter option = declared.get(name);
            if (option != null) {
                schema.put(
                        "description",
                        name.equals(option.name())
                                ? CommandHelp.describe(option)
                                : "An alias of " + option.name().substring("--".length()));
                option.type().defaultValue().ifPresent(value -> schema.put("default", value));
            }
            options.put(name.substring("--".length()), schema);
        });
        return options;
    }
}
