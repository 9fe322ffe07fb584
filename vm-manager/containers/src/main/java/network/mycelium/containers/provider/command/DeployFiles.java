package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.component.document.DocumentReader;
import network.mycelium.component.document.SourceReader;
import network.mycelium.containers.provider.compose.model.ComposeLoader;
import network.mycelium.containers.provider.compose.model.ComposeLoader.Source;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.Parameter;
import network.mycelium.node.command.UsageException;

/// The files that `deploy` or `undeploy` was given: one deployment document, the files of a Compose project, or
/// Kubernetes manifests.
public final class DeployFiles {
    private static final List<String> COMPOSE_NAMES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");
    private static final Set<String> WITH_DOCUMENT = Set.of("--file", "--dry-run", "--wait", "--force", "--new-disk");
    private static final Set<String> WITH_PROJECT = Set.of(
            "--file", "--dry-run", "--wait", "--force", "--namespace", "--env-file", "--profile", "--remove-orphans");
    private static final Set<String> WITH_MANIFESTS = Set.of("--file", "--dry-run", "--wait", "--namespace");
    private static final Pattern MANIFEST_NAME = Pattern.compile("[^.].*\\.(yaml|yml|json)");
    private static final Pattern API_VERSION = Pattern.compile("(?<![\\w.-])[\"']?apiVersion[\"']?\\s*:");
    private static final Pattern TOP_API_VERSION = Pattern.compile("^" + API_VERSION, Pattern.MULTILINE);
    /// Manifests contain their configuration files and secrets.
    private static final int LIMIT = 4 << 20;

    private final Arguments a;
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final List<Source> sources = new ArrayList<>();
    private final boolean isManifests;

    /// @param command whose other arguments and options are refused, because the files set everything
    public DeployFiles(Arguments a, Command command, SourceReader reader) throws IOException {
        this.a = a;
        List<String> names = new ArrayList<>();
        for (String given : a.all("--file")) {
            names.addAll(Files.isDirectory(a.path(given)) ? filesOf(a.path(given), reader) : List.of(given));
        }
        for (String name : names) {
            texts.put(name, a.textOf(name, LIMIT));
        }
        isManifests = names.stream().anyMatch(name -> hasManifests(name, texts.get(name), reader));
        if (!isManifests) {
            names.forEach(
                    name -> sources.add(new Source(a.path(name).normalize(), reader.tree(name, texts.get(name)))));
        }
        if (!isCompose() && sources.size() > 1) {
            throw new UsageException("Only Compose files can be merged. For several deployments, use `network apply`.");
        }
        Set<String> allowed = isManifests ? WITH_MANIFESTS : isCompose() ? WITH_PROJECT : WITH_DOCUMENT;
        Stream.concat(command.declaration().arguments().stream(), command.declaration().options().stream())
                .map(Parameter::name)
                .filter(name -> a.has(name) && !allowed.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new UsageException(
                            "Option --file cannot be combined with %s for this file: the file sets everything."
                                    .formatted(name));
                });
    }

    /// Also true of several documents, and of manifests with a syntax error, which their own reader reports.
    private static boolean hasManifests(String name, String text, SourceReader reader) {
        if (!API_VERSION.matcher(text).find()) {
            return false;
        }
        if (TOP_API_VERSION.matcher(text).find()) {
            return true;
        }
        try {
            return reader.tree(name, text).value() instanceof Map<?, ?> keys && keys.containsKey("apiVersion");
        } catch (IllegalArgumentException e) {
            return !text.contains("services:");
        }
    }

    /// The Compose files of a directory, or else the files that `kubectl apply` finds in it.
    private List<String> filesOf(Path directory, SourceReader reader) throws IOException {
        Optional<String> main = COMPOSE_NAMES.stream()
                .filter(name -> Files.exists(directory.resolve(name)))
                .findFirst();
        if (main.isPresent()) {
            return composeFiles(directory, main.get());
        }
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> files = entries.filter(Files::isRegularFile)
                    .filter(file ->
                            MANIFEST_NAME.matcher(file.getFileName().toString()).matches())
                    .map(Path::toString)
                    .sorted()
                    .toList();
            for (String file : files) {
                if (hasManifests(file, a.textOf(file, LIMIT), reader)) {
                    return files;
                }
            }
        }
        throw new IllegalArgumentException(
                "The directory %s has no compose.yaml and no Kubernetes manifests.".formatted(directory));
    }

    /// Those that `docker compose` finds in a directory.
    private static List<String> composeFiles(Path directory, String main) {
        Stream<String> override = COMPOSE_NAMES.stream()
                .map(name -> name.replace(".", ".override."))
                .filter(name -> Files.exists(directory.resolve(name)))
                .limit(1);
        return Stream.concat(Stream.of(main), override)
                .map(name -> directory.resolve(name).toString())
                .toList();
    }

    public boolean isManifests() {
        return isManifests;
    }

    /// By their names, in order.
    public Map<String, String> texts() {
        return texts;
    }

    public boolean isCompose() {
        return sources.stream().anyMatch(Source::isCompose);
    }

    public List<Source> sources() {
        return sources;
    }

    /// @param profiles the names that the caller gave
    ComposeLoader.Options options(List<String> profiles) {
        return new ComposeLoader.Options(
                a.option("--namespace", ""),
                profiles,
                a.all("--env-file").stream().map(a::path).toList(),
                a.environment());
    }

    /// The fields of a file that is not a Compose file.
    public Map<String, Object> document(DocumentReader reader) {
        Path file = sources.getFirst().file();
        if (!(reader.read(file.toString(), texts.values().iterator().next()) instanceof Map<?, ?> read)) {
            throw new IllegalArgumentException(
                    "%s has no deployment: expected an object with the fields name and image.".formatted(file));
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        read.forEach((name, value) -> fields.put(name.toString(), value));
        // It is for the editor.
        fields.remove("$schema");
        return fields;
    }
}
