package network.mycelium.containers.provider.compose.model;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.component.document.SourceNode;
import network.mycelium.component.document.SourceReader;
import network.mycelium.node.text.TextFile;
import network.mycelium.support.json.FieldPaths;

/// Loads the files of one project. For one thread and one project.
///
/// Every method throws an [IllegalArgumentException] with the file and line of the first fault.
public final class ComposeLoader {
    private static final List<String> RESOURCES = List.of("services", "volumes", "networks", "secrets", "configs");
    private static final String PROJECT_NAME = "COMPOSE_PROJECT_NAME";
    /// Limits the work of files that include each other many times.
    private static final int MAX_FILES = 1000;

    /// A file that was already parsed.
    public record Source(Path file, SourceNode tree) {
        /// Whether it is a Compose file, not a deployment document.
        public boolean isCompose() {
            return tree.value() instanceof Map<?, ?> keys
                    && (keys.containsKey("services") || keys.containsKey("include"))
                    && !keys.containsKey("image");
        }
    }

    /// What the caller gives beside the files.
    ///
    /// @param name of the project; empty for the one that the variables, the files or their directory give
    /// @param envFiles in place of `.env`
    public record Options(String name, List<String> profiles, List<Path> envFiles, Map<String, String> environment) {}

    /// Where a file's relative paths start, and what its variables mean.
    private record Scope(Path directory, Map<String, String> variables) {}

    private final SourceReader reader;
    private final ProjectFiles files;
    private final Consumer<String> warnings;
    /// The variables of each service's own scope, which differ for an included one.
    private final Map<String, Map<String, String>> scopes = new HashMap<>();

    private int filesRead;

    public ComposeLoader(SourceReader reader, ProjectFiles files, Consumer<String> warnings) {
        this.reader = reader;
        this.files = files;
        this.warnings = warnings;
    }

    /// Later files override earlier ones. The first one's directory is the project's.
    public Project load(List<Source> sources, Options options) {
        Project merged = outline(sources, options);
        Node services = merged.model().get("services");
        List<String> profiles = options.profiles().isEmpty()
                ? List.of(
                        merged.variables().getOrDefault("COMPOSE_PROFILES", "").split("\\s*,\\s*", -1))
                : options.profiles();
        List<String> enabled = Profiles.enabled(services, profiles);
        for (String name : enabled) {
            services =
                    services.with(name, withFiles(services.get(name), scopes.getOrDefault(name, merged.variables())));
        }
        return new Project(merged.name(), merged.model().with("services", services), enabled, merged.variables());
    }

    /// The project with no service enabled, for which no file of a service has to exist.
    public Project outline(List<Source> sources, Options options) {
        Path first = sources.getFirst().file();
        var start = new Node(first.toString(), 1, "", "", null);
        Map<String, String> variables = variables(
                first.getParent(),
                start.with(options.envFiles().stream().map(Path::toString).toList()),
                options.environment());
        String name = name(sources, options, variables);
        variables.put(PROJECT_NAME, name);
        Node model = Merge.withoutResets(merged(sources, new Scope(first.getParent(), variables), List.of()));
        model = model.update("services", all -> all.eachValue(service -> withDefaults(Merge.withoutRepeats(service))));
        return new Project(name, model, List.of(), Map.copyOf(variables));
    }

    private static String name(List<Source> sources, Options options, Map<String, String> variables) {
        String name = options.name().isEmpty() ? variables.getOrDefault(PROJECT_NAME, "") : options.name();
        for (Source source : sources.reversed()) {
            if (name.isEmpty()
                    && source.tree().value() instanceof Map<?, ?> keys
                    && keys.get("name") instanceof SourceNode written) {
                name = node(source.file(), written, "name", variables, _ -> {}).text();
            }
        }
        if (name.isEmpty()) {
            name = Objects.toString(sources.getFirst().file().getParent().getFileName(), "");
        }
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "").replaceFirst("^[_-]+", "");
    }

    /// The outer variables win over those of the files.
    private Map<String, String> variables(Path directory, Node envFiles, Map<String, String> outer) {
        Map<String, String> all = new HashMap<>(outer);
        boolean isNamed = !envFiles.list().isEmpty();
        for (Node file : isNamed
                ? envFiles.list()
                : List.of(envFiles.with(directory.resolve(".env").toString()))) {
            text(file, isNamed)
                    .map(text -> EnvFile.dotenv(file.text(), text, all::get, warnings))
                    .ifPresent(read -> read.forEach((name, value) -> all.put(name, value.text())));
            all.putAll(outer);
        }
        return all;
    }

    /// @param including the files that lead to these
    private Node merged(List<Source> sources, Scope scope, List<Path> including) {
        Node merged = null;
        for (Source source : sources) {
            List<Path> chain =
                    Stream.concat(including.stream(), Stream.of(source.file())).toList();
            Node file = normalised(source, scope);
            for (Node include : file.get("include").list()) {
                file = imported(file, included(include, scope, chain));
            }
            Node services = file.get("services");
            for (String name : services.map().keySet()) {
                file = file.with(
                        "services", file.get("services").with(name, extended(services, name, scope, List.of())));
            }
            merged = merged == null ? file.without("include") : Merge.files(merged, file.without("include"));
        }
        return merged;
    }

    private Node normalised(Source source, Scope scope) {
        Node root = node(source.file(), source.tree(), "", scope.variables(), warnings);
        return new LongSyntax(scope.directory(), scope.variables().get("HOME"), warnings).file(root);
    }

    private Node included(Node include, Scope outer, List<Path> chain) {
        for (String key : include.map().keySet()) {
            if (!Set.of("path", "env_file", "project_directory").contains(key)) {
                throw include.get(key).fault("unknown key: expected path, env_file or project_directory");
            }
        }
        List<Source> sources = new ArrayList<>();
        for (Node path : include.get("path").list()) {
            if (chain.contains(Path.of(path.text()))) {
                throw path.fault(path.text() + " includes itself");
            }
            sources.add(source(path));
        }
        if (sources.isEmpty()) {
            throw include.fault("expected a path");
        }
        Node named = include.get("project_directory");
        Path directory = named.isSet()
                ? Path.of(named.text())
                : sources.getFirst().file().getParent();
        var scope = new Scope(directory, variables(directory, include.get("env_file"), outer.variables()));
        Node model = Merge.withoutResets(merged(sources, scope, chain));
        model.get("services").map().keySet().forEach(name -> scopes.putIfAbsent(name, scope.variables()));
        return model;
    }

    /// The including file overrides what it includes.
    private static Node imported(Node file, Node included) {
        Map<String, Node> resources = new LinkedHashMap<>(included.map());
        resources.keySet().retainAll(RESOURCES);
        return Merge.files(file.with(resources), file);
    }

    private Node extended(Node services, String name, Scope scope, List<Node> chain) {
        Node service = services.get(name);
        Node link = service.get("extends");
        if (!link.isSet()) {
            return service;
        }
        if (chain.stream()
                .anyMatch(one -> one.file().equals(link.file()) && one.path().equals(link.path()))) {
            throw link.fault("the service extends itself");
        }
        Node others = services;
        if (link.get("file").isSet()) {
            Source source = source(link.get("file"));
            others = normalised(source, new Scope(source.file().getParent(), scope.variables()))
                    .get("services");
        }
        String base = link.get("service").text();
        if (!others.map().containsKey(base)) {
            throw link.fault("%s has no service \"%s\"".formatted(others.file(), base));
        }
        Node inherited = extended(
                others,
                base,
                scope,
                Stream.concat(chain.stream(), Stream.of(link)).toList());
        return service.with(
                Merge.services(inherited, service.without("extends")).value());
    }

    private Source source(Node path) {
        if (++filesRead > MAX_FILES) {
            throw path.fault("include and extends read more than %d files".formatted(MAX_FILES));
        }
        return new Source(
                Path.of(path.text()), reader.tree(path.text(), text(path, true).orElseThrow()));
    }

    private Optional<String> text(Node path, boolean isRequired) {
        try {
            Optional<byte[]> content = files.read(Path.of(path.text()), TextFile.DEFAULT_LIMIT);
            if (content.isEmpty() && isRequired) {
                throw path.fault("there is no file " + path.text());
            }
            return content.isEmpty() ? Optional.empty() : Optional.of(TextFile.decode(content.get(), path.text()));
        } catch (IOException e) {
            throw path.fault(e.getMessage());
        }
    }

    private static Node withDefaults(Node written) {
        Node service = written;
        for (Node link : written.get("links").list()) {
            service = service.with(
                    "depends_on",
                    service.get("depends_on").withDefault(link.text().split(":", 2)[0], link.with(Map.of())));
        }
        if (service.get("networks").map().isEmpty()
                && !service.get("network_mode").isSet()) {
            service = service.with("networks", Collections.singletonMap("default", null));
        }
        return service.update(
                "depends_on",
                all -> all.eachValue(
                        one -> one.withDefault("condition", "service_started").withDefault("required", true)));
    }

    /// Reads `env_file` and `label_file`, and gives variables without a value the caller's.
    private Node withFiles(Node service, Map<String, String> variables) {
        Map<String, Node> own = new LinkedHashMap<>();
        service.get("environment")
                .map()
                .forEach((name, value) -> own.put(name, value.or(value.with(variables.get(name)))));
        Map<String, Node> environment = new LinkedHashMap<>();
        Function<String, String> known = name -> Optional.ofNullable(variables.get(name))
                .or(() -> Optional.ofNullable(own.getOrDefault(name, environment.get(name)))
                        .filter(Node::isSet)
                        .map(Node::text))
                .orElse(null);
        for (Node file : service.get("env_file").list()) {
            Node format = file.get("format");
            if (format.isSet() && !format.text().equals("raw")) {
                throw format.fault("expected raw");
            }
            String path = file.get("path").text();
            text(
                            file.get("path"),
                            !file.get("required").isSet()
                                    || file.get("required").isTrue())
                    .map(text -> format.isSet()
                            ? EnvFile.raw(path, text, known)
                            : EnvFile.dotenv(path, text, known, warnings))
                    .ifPresent(environment::putAll);
        }
        environment.putAll(own);
        environment.values().removeIf(value -> !value.isSet());
        Map<String, Node> labels = new LinkedHashMap<>();
        for (Node file : service.get("label_file").list()) {
            labels.putAll(EnvFile.dotenv(file.text(), text(file, true).orElseThrow(), variables::get, warnings));
        }
        labels.putAll(service.get("labels").map());
        return service.with("environment", service.get("environment").with(environment))
                .with("labels", service.get("labels").with(labels));
    }

    /// Resolves scalars and substitutes variables. Keys stay as they are.
    private static Node node(
            Path file, SourceNode source, String path, Map<String, String> variables, Consumer<String> warnings) {
        var node = new Node(file.toString(), source.line(), path, source.tag(), null);
        if (source.tag().equals(Node.RESET)) {
            return node;
        }
        if (!source.tag().isEmpty() && !source.tag().equals(Node.OVERRIDE)) {
            throw node.fault("the tag %s is not supported: expected !reset or !override".formatted(source.tag()));
        }
        if (source.value() instanceof Map<?, ?> map) {
            Map<Object, Node> fields = new LinkedHashMap<>();
            map.forEach((key, value) -> fields.put(
                    key, node(file, (SourceNode) value, FieldPaths.field(path, key.toString()), variables, warnings)));
            return node.with(fields);
        }
        if (source.value() instanceof List<?> list) {
            List<Node> items = new ArrayList<>();
            list.forEach(item ->
                    items.add(node(file, (SourceNode) item, FieldPaths.item(path, items.size()), variables, warnings)));
            return node.with(items);
        }
        Object value = source.plain() ? PlainScalars.resolve((String) source.value()) : source.value();
        var template = new Template(variables::get, name -> warnings.accept(node.about(unset(name))));
        try {
            return node.with(value instanceof String text ? template.expand(text) : value);
        } catch (IllegalArgumentException e) {
            throw node.fault(e.getMessage());
        }
    }

    static String unset(String variable) {
        return "the variable %s is not set, so it is empty".formatted(variable);
    }
}
