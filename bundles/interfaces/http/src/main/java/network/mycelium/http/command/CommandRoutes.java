package network.mycelium.http.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mycelium.http.access.Token;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandHelp;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.command.Parameter;
import network.mycelium.node.command.UsageException;

/// Which command a path of the API calls: `/SCOPE/COMMAND`, or the name of a resource, as `resources.properties` has
/// them.
final class CommandRoutes {
    /// A positional argument in a query.
    static final String WORD = "word";

    private static final Pattern DATA = Pattern.compile("(?<![\\w=-])DATA\\b");

    /// Path of a resource, to the words of its command.
    private final Map<String, String> resources;

    CommandRoutes() {
        this(read());
    }

    CommandRoutes(Map<String, String> resources) {
        this.resources = new TreeMap<>(resources);
    }

    private static Map<String, String> read() {
        var properties = new Properties();
        try (InputStream in = CommandRoutes.class.getResourceAsStream("resources.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> resources = new TreeMap<>();
        properties.forEach((name, command) -> resources.put("/" + name, command.toString()));
        return resources;
    }

    /// A command, and its scope.
    record Route(String scope, Command command) {
        /// Whether it only looks: then it is called by GET, otherwise by POST.
        boolean reads() {
            return command.access().compareTo(Access.READ_ONLY) <= 0;
        }

        /// Whether it is for callers from outside at all.
        boolean isOffered() {
            return !command.local();
        }

        /// The largest request body. A command takes a large one if its usage has an argument `DATA`.
        int bodyLimit() {
            return DATA.matcher(command.usage()).find() ? Bodies.MAX_VALUE_BYTES : Bodies.MAX_BYTES;
        }

        String name() {
            return scope + " " + command.name();
        }

        /// What its caller's token must allow.
        Access access() {
            return reads() ? Access.READ_ONLY : command.access();
        }

        String path() {
            return CommandRoutes.path(scope, command.name());
        }
    }

    /// Every path below the root of the API, and what it calls: resources first, then commands by their scopes.
    Map<String, Route> all(List<CommandList> commands) {
        Map<String, Route> byPath = new LinkedHashMap<>();
        commands.forEach(list -> list.commands().forEach(command -> {
            var route = new Route(list.scope(), command);
            byPath.put(route.path(), route);
        }));
        Map<String, Route> all = new LinkedHashMap<>();
        resources.forEach((path, command) -> {
            Route route = byPath.get(path(command.split(" ")));
            if (route != null) {
                all.put(path, route);
            }
        });
        all.putAll(byPath);
        return all;
    }

    private static String path(String... words) {
        return "/" + String.join("/", words).toLowerCase(Locale.ROOT);
    }

    /// @param path below the root of the API
    Optional<Route> find(List<CommandList> commands, String path) {
        return Optional.ofNullable(all(commands).get(path));
    }

    /// The words of a call, from a query.
    ///
    /// @throws UsageException if the command does not take them
    static List<String> fromQuery(Route route, Map<String, String[]> query) {
        List<String> words = start(route);
        query.forEach((name, values) -> {
            if (!name.equals(WORD)) {
                one(name, values.length);
                option(route, words, name, values[0]);
            }
        });
        for (String word : query.getOrDefault(WORD, new String[0])) {
            words.add(positional(word));
        }
        return words;
    }

    /// The words of a call, from a body `{"words": […], "options": {…}}`, both of which may be missing.
    ///
    /// @throws UsageException if the command does not take them
    static List<String> fromBody(Route route, String body) {
        List<String> words = start(route);
        Map<?, ?> object = object(body.isBlank() ? Map.of() : parse(body), "The body");
        for (Object name : object.keySet()) {
            if (!name.equals("words") && !name.equals("options")) {
                throw new UsageException("Unknown field %s in the body: expected words and options.".formatted(name));
            }
        }
        object(object.containsKey("options") ? object.get("options") : Map.of(), "options")
                .forEach((name, value) -> values(route, name.toString(), value)
                        .forEach(each -> option(route, words, name.toString(), text(each))));
        Object given = object.containsKey("words") ? object.get("words") : List.of();
        if (!(given instanceof List<?> list)) {
            throw new UsageException("Invalid words: expected a list of strings.");
        }
        list.forEach(word -> words.add(positional(text(word))));
        return words;
    }

    /// Adds the limit of a token with namespaces. It comes first, so that no other argument can take it as a value.
    ///
    /// @throws UsageException if the caller has set that option too
    static List<String> scoped(List<String> words, List<String> namespaces) {
        if (namespaces.isEmpty()) {
            return words;
        }
        if (words.stream().anyMatch(word -> word.startsWith(Token.SCOPE_OPTION))) {
            throw new UsageException("The token sets %s: omit that option.".formatted(Token.SCOPE_OPTION));
        }
        List<String> all = new ArrayList<>(words);
        all.addAll(2, List.of(Token.SCOPE_OPTION, String.join(",", namespaces)));
        return all;
    }

    private static List<String> start(Route route) {
        return new ArrayList<>(List.of(route.scope(), route.command().name()));
    }

    private static Object parse(String body) {
        try {
            return JsonText.parse(body);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    private static Map<?, ?> object(Object value, String what) {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        throw new UsageException(what + " must be an object.");
    }

    /// A repeatable option takes a list.
    private static List<?> values(Route route, String name, Object value) {
        if (!(value instanceof List<?> list)) {
            return Collections.singletonList(value);
        }
        Parameter option = options(route).get("--" + name);
        if (option == null || !option.repeated()) {
            throw new UsageException("Invalid %s: only a repeatable option takes a list.".formatted(name));
        }
        return list;
    }

    /// The declared options of a command and its subcommands, by each of their names.
    static Map<String, Parameter> options(Route route) {
        Map<String, Parameter> declared = new TreeMap<>();
        CommandHelp.of(route.scope(), route.command()).pages().stream()
                .flatMap(page -> page.options().stream())
                .forEach(option -> option.names().forEach(name -> declared.putIfAbsent(name, option)));
        return declared;
    }

    private static String text(Object value) {
        return switch (value) {
            case String text -> text;
            case Long number -> number.toString();
            case Boolean flag -> flag.toString();
            case null, default ->
                throw new UsageException("Invalid value: expected a string, an integer, true or false.");
        };
    }

    private static void one(String name, int count) {
        if (count != 1) {
            throw new UsageException("The parameter %s is given %d times.".formatted(name, count));
        }
    }

    private static void option(Route route, List<String> words, String name, String value) {
        String option = "--" + name;
        if (route.command().flags().contains(option)) {
            switch (value) {
                case "", "true" -> words.add(option);
                case "false" -> {}
                default -> throw new UsageException("Invalid %s: expected true or false.".formatted(name));
            }
        } else if (route.command().valued().contains(option)) {
            words.add(option);
            words.add(value);
        } else {
            throw new UsageException("%s has no option %s. Usage: %s"
                    .formatted(
                            route.name(),
                            name,
                            (route.name() + " " + route.command().usage()).strip()));
        }
    }

    /// What looks like an option is not taken for one.
    private static String positional(String word) {
        if (word.startsWith("--")) {
            throw new UsageException("%s is an option: give it by its name, without dashes.".formatted(word));
        }
        return word;
    }
}
