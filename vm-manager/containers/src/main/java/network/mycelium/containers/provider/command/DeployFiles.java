package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.component.document.DocumentReader;
import network.mycelium.component.document.SourceReader;
import network.mycelium.containers.provider.compose.model.ComposeLoader;
import network.mycelium.containers.provider.compose.model.ComposeLoader.Source;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.Parameter;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.text.TextFile;

/// The files that `deploy` or `undeploy` was given: one deployment document, or the files of a Compose project.
final class DeployFiles {
    private static final List<String> COMPOSE_NAMES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");
    private static final Set<String> WITH_DOCUMENT = Set.of("--file", "--dry-run", "--wait", "--force", "--new-disk");
    private static final Set<String> WITH_PROJECT = Set.of(
            "--file", "--dry-run", "--wait", "--force", "--namespace", "--env-file", "--profile", "--remove-orphans");

    private final Arguments a;
    private final List<Source> sources = new ArrayList<>();
    private String lastText = "";

    /// @param command whose other arguments and options are refused, because the files set everything
    DeployFiles(Arguments a, Command command, SourceReader reader) throws IOException {
        this.a = a;
        for (String given : a.all("--file")) {
            for (String file : Files.isDirectory(a.path(given)) ? composeFiles(a.path(given)) : List.of(given)) {
                lastText = a.textOf(file, TextFile.DEFAULT_LIMIT);
                sources.add(new Source(a.path(file).normalize(), reader.tree(file, lastText)));
            }
        }
        if (!isCompose() && sources.size() > 1) {
            throw new UsageException("Only Compose files can be merged. For several deployments, use `network apply`.");
        }
        Stream.concat(command.declaration().arguments().stream(), command.declaration().options().stream())
                .map(Parameter::name)
                .filter(name -> a.has(name) && !(isCompose() ? WITH_PROJECT : WITH_DOCUMENT).contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new UsageException(
                            "Option --file cannot be combined with %s for this file: the file sets everything."
                                    .formatted(name));
                });
    }

    /// Those that `docker compose` finds in a directory.
    private static List<String> composeFiles(Path directory) {
        String main = COMPOSE_NAMES.stream()
                .filter(name -> Files.exists(directory.resolve(name)))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("The directory %s has no compose.yaml.".formatted(directory)));
        Stream<String> override = COMPOSE_NAMES.stream()
                .map(name -> name.replace(".", ".override."))
                .filter(name -> Files.exists(directory.resolve(name)))
                .limit(1);
        return Stream.concat(Stream.of(main), override)
                .map(name -> directory.resolve(name).toString())
                .toList();
    }

    boolean isCompose() {
        return sources.stream().anyMatch(Source::isCompose);
    }

    List<Source> sources() {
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
    Map<String, Object> document(DocumentReader reader) {
        Path file = sources.getFirst().file();
        if (!(reader.read(file.toString(), lastText) instanceof Map<?, ?> read)) {
            throw new IllegalArgumentException(
                    "%s has no deployment: expected an object with the fields name and image.".formatted(file));
        }
        if (read.containsKey("apiVersion")) {
            throw new IllegalArgumentException(
                    "%s is a Kubernetes manifest: expected a Compose file or a deployment document.".formatted(file));
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        read.forEach((name, value) -> fields.put(name.toString(), value));
        // It is for the editor.
        fields.remove("$schema");
        return fields;
    }
}
