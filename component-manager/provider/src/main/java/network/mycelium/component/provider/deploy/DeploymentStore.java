package network.mycelium.component.provider.deploy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.ComponentException;
import network.mycelium.component.provider.deploy.Deployment.Root;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileTrees;
import network.mycelium.files.Sha256;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.Publisher;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.resource.Capability;

/// Keeps each [Deployment] in a directory of `state/deploy/`. A file in it commits it; directories without one are
/// left over from a failure or a crash. One thread at a time.
final class DeploymentStore {
    private static final String COMMIT = "loaded";
    private static final String COMPONENT = "mycelium.component";

    /// Turns a plain jar or a features file into bundles.
    interface Converter {
        List<Path> convert(Path source, Set<String> features, Path work) throws RepositoryException, ComponentException;
    }

    private final Path directory;
    private final Publisher publisher;
    private final RepositoryIndex index;
    private final Converter converter;

    DeploymentStore(Path directory, Publisher publisher, RepositoryIndex index, Converter converter) {
        this.directory = directory.toAbsolutePath().normalize();
        this.publisher = publisher;
        this.index = index;
        this.converter = converter;
    }

    List<Deployment> committed() throws IOException {
        List<Deployment> all = new ArrayList<>();
        for (Path repository : repositories()) {
            if (Files.exists(repository.resolve(COMMIT))) {
                List<String> lines = Files.readAllLines(repository.resolve(COMMIT));
                List<String[]> roots =
                        lines.stream().skip(2).map(line -> line.split(" ")).toList();
                if (roots.isEmpty() || roots.stream().anyMatch(fields -> fields.length != 3)) {
                    throw new IOException(repository.resolve(COMMIT) + " is damaged; delete it");
                }
                all.add(new Deployment(
                        repository,
                        lines.get(0),
                        lines.get(1),
                        roots.stream().map(f -> new Root(f[0], f[1], f[2])).toList()));
            }
        }
        return all;
    }

    private List<Path> repositories() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Files::isDirectory).sorted().toList();
        }
    }

    /// Signs a copy of a file, and offers its bundles to this node.
    Deployment stage(Path file) throws IOException, RepositoryException, ComponentException {
        AtomicFiles.createFolders(directory);
        Path repository = Files.createTempDirectory(directory, "");
        Path work = Files.createDirectory(repository.resolve("work"));
        Path copy = Files.copy(file, work.resolve(file.getFileName()));
        DroppedFile dropped = DroppedFile.inspect(copy);
        List<Path> bundles = dropped.isBundle() ? List.of(copy) : converter.convert(copy, dropped.features(), work);
        Path key = repository.resolve("publisher.key");
        // The key signs once, so nobody can add to the repository.
        String id = publisher.generateKey(key);
        List<Root> roots = new ArrayList<>();
        for (BundleRef ref : publisher.publish(repository, key, bundles, Instant.MAX)) {
            if (dropped.loads(ref.symbolicName())) {
                roots.add(root(repository, ref));
            }
        }
        var deployment = new Deployment(repository, file.getFileName().toString(), Sha256.of(copy), List.copyOf(roots));
        if (roots.isEmpty()) {
            throw new IOException("it has nothing to load");
        }
        Files.delete(key);
        FileTrees.delete(work);
        AtomicFiles.write(repository.resolve("publisher"), id.getBytes(StandardCharsets.UTF_8));
        offer(deployment);
        return deployment;
    }

    private Root root(Path repository, BundleRef ref) throws IOException, RepositoryException {
        try (InputStream jar =
                Files.newInputStream(repository.resolve(ref.location().getPath()))) {
            return index.describe(ref, jar).getCapabilities(COMPONENT).stream()
                    .map(Capability::getAttributes)
                    .map(component -> new Root(
                            String.valueOf(component.get(COMPONENT)),
                            String.valueOf(component.getOrDefault("version", ref.version())),
                            ref.sha256()))
                    .findFirst()
                    .orElseGet(() -> new Root(ref.symbolicName(), ref.version(), ref.sha256()));
        }
    }

    void offer(Deployment deployment) throws IOException, RepositoryException {
        index.add(
                deployment.location(),
                Optional.of(Files.readString(deployment.repository().resolve("publisher"))));
    }

    void withdraw(Deployment deployment) throws RepositoryException {
        if (index.sources().stream().anyMatch(source -> source.location().equals(deployment.location()))) {
            index.remove(deployment.location());
        }
    }

    void commit(Deployment deployment) throws IOException {
        String roots = deployment.roots().stream()
                .map(root -> root.name() + " " + root.version() + " " + root.sha256() + "\n")
                .collect(Collectors.joining());
        String text = deployment.file() + "\n" + deployment.sha256() + "\n" + roots;
        AtomicFiles.write(deployment.repository().resolve(COMMIT), text.getBytes(StandardCharsets.UTF_8));
    }

    /// [#sweep] deletes the rest.
    void retire(Deployment deployment) throws IOException, RepositoryException {
        AtomicFiles.delete(deployment.repository().resolve(COMMIT));
        withdraw(deployment);
    }

    /// Deletes all that is not committed.
    void sweep() throws IOException, RepositoryException {
        for (Path repository : repositories()) {
            if (Files.notExists(repository.resolve(COMMIT))) {
                withdraw(new Deployment(repository, "", "", List.of()));
                FileTrees.delete(repository);
            }
        }
    }
}
