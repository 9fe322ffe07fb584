package network.mycelium.containers.provider.compose;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.containers.ContainerSecrets.Kind;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.compose.model.ComposeLoader;
import network.mycelium.containers.provider.compose.model.ComposeLoader.Options;
import network.mycelium.containers.provider.compose.model.ComposeLoader.Source;
import network.mycelium.containers.provider.compose.model.Project;
import network.mycelium.containers.provider.compose.model.ProjectFiles;
import network.mycelium.containers.provider.compose.translate.TranslatedService;
import network.mycelium.containers.provider.compose.translate.Translator;
import network.mycelium.containers.provider.compose.translate.ValueNames;
import network.mycelium.containers.provider.compose.translate.VolumeNames;

/// A project in `/shop` whose files and stored values are in memory.
public final class TestProject implements ProjectFiles, ValueNames {
    public final Map<String, String> environment = new HashMap<>();
    public final List<String> profiles = new ArrayList<>();
    public final List<String> warnings = new ArrayList<>();
    /// The names of the volumes that nodes have.
    public final Set<String> volumes = new HashSet<>();
    public final List<Deployment> deployed = new ArrayList<>();
    public final Set<String> tenants = new HashSet<>();
    /// Contents by name.
    public final Map<String, String> stored = new TreeMap<>();

    private final Map<Path, String> files = new TreeMap<>();
    private final List<Path> given = new ArrayList<>();

    /// @param composeFiles `compose.yaml`, then `2.yaml` and so on
    public TestProject(String... composeFiles) {
        for (String text : composeFiles) {
            String name = given.isEmpty() ? "compose.yaml" : (given.size() + 1) + ".yaml";
            given.add(Path.of("/shop", name));
            file(name, text);
        }
    }

    /// With the service `web`, whose further keys start on line 4.
    public static TestProject web(String keys) {
        return new TestProject("services:\n  web:\n    image: nginx\n" + keys.indent(4));
    }

    public TestProject file(String name, String text) {
        files.put(Path.of("/shop", name), text);
        return this;
    }

    public Project load() {
        var reader = new FileDocumentReader();
        List<Source> sources = given.stream()
                .map(file -> new Source(file, reader.tree(file.toString(), files.get(file))))
                .toList();
        return new ComposeLoader(reader, this, warnings::add)
                .load(sources, new Options("", profiles, List.of(), environment));
    }

    public List<TranslatedService> translate() {
        return new Translator(this, this, new VolumeNames(volumes, deployed, tenants::contains), warnings::add)
                .translate(load());
    }

    public Document document(String name) {
        return translate().stream()
                .map(TranslatedService::document)
                .filter(document -> document.deployment().name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Optional<byte[]> read(Path file, int limit) {
        return Optional.ofNullable(files.get(file)).map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<List<Path>> below(Path directory, int limit) {
        return Optional.of(files.keySet().stream()
                        .filter(file -> file.getParent().startsWith(directory))
                        .limit(limit)
                        .toList())
                .filter(all -> !all.isEmpty());
    }

    @Override
    public boolean isExecutable(Path file) {
        return file.toString().endsWith(".sh");
    }

    @Override
    public String name(Kind kind, String purpose, byte[] content) {
        stored.put(purpose, new String(content, StandardCharsets.UTF_8));
        return purpose;
    }

    @Override
    public boolean exists(Kind kind, String name) {
        return stored.containsKey(name);
    }
}
