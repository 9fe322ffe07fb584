package network.mycelium.repository.maven.resolver;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.files.Sha256;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import org.apache.maven.repository.internal.MavenRepositorySystemUtils;
import org.eclipse.aether.AbstractRepositoryListener;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositoryCache;
import org.eclipse.aether.RepositoryEvent;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.internal.impl.checksum.Sha1ChecksumAlgorithmFactory;
import org.eclipse.aether.repository.LocalRepository;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.RepositoryPolicy;
import org.eclipse.aether.resolution.ArtifactDescriptorException;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.resolution.VersionRangeRequest;
import org.eclipse.aether.resolution.VersionRangeResolutionException;
import org.eclipse.aether.spi.connector.checksum.ChecksumAlgorithmHelper;
import org.eclipse.aether.spi.connector.checksum.ChecksumPolicyProvider;
import org.eclipse.aether.spi.connector.transport.TransporterFactory;
import org.eclipse.aether.spi.connector.transport.TransporterProvider;
import org.eclipse.aether.supplier.RepositorySystemSupplier;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.ChecksumFailureException;
import org.eclipse.aether.transfer.TransferEvent;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.repository.SimpleArtifactDescriptorPolicy;
import org.eclipse.aether.version.Version;

/// Maven Resolver for the duration of one command. Nothing outlives [#close]: no thread, connection or cache.
public final class MavenSession implements AutoCloseable {
    private static final int READ_TIMEOUT_MILLIS = 60_000;

    private final HostAccess host;
    private final RepositorySystem system;
    private final DefaultRepositorySystemSession session = MavenRepositorySystemUtils.newSession();
    private final Map<Object, Object> cache = new ConcurrentHashMap<>();
    private final List<RemoteRepository> repositories;

    /// @param warnings called from any thread
    /// @param downloads receives the size of each downloaded file, from any thread
    /// @param progress receives a line when a download begins, from any thread
    public MavenSession(
            MavenSettings settings, Consumer<String> warnings, LongConsumer downloads, Consumer<String> progress) {
        settings.warnings().forEach(warnings);
        host = new HostAccess(settings);
        system = new RepositorySystemSupplier() {
            @Override
            protected ChecksumPolicyProvider getChecksumPolicyProvider() {
                return new StrictChecksums(warnings);
            }

            @Override
            protected TransporterProvider getTransporterProvider(Map<String, TransporterFactory> factories) {
                return host.applyTo(super.getTransporterProvider(factories));
            }
        }.get();
        settings.applyTo(session);
        session.setSystemProperties(System.getProperties())
                .setConfigProperty(ConfigurationProperties.USER_AGENT, "Mycelium Maven-Resolver")
                .setConfigProperty(ConfigurationProperties.REQUEST_TIMEOUT, READ_TIMEOUT_MILLIS)
                .setConfigProperty("aether.checksums.algorithms", "SHA-1,SHA-256,SHA-512,MD5")
                .setConfigProperty("aether.dependencyCollector.impl", "bf")
                // An operator who names a SNAPSHOT means its newest build.
                .setUpdatePolicy(RepositoryPolicy.UPDATE_POLICY_ALWAYS)
                // The settings decide which servers a node contacts, not the POMs that it downloads.
                .setIgnoreArtifactDescriptorRepositories(true)
                .setArtifactDescriptorPolicy(new SimpleArtifactDescriptorPolicy(true, false))
                .setCache(new RepositoryCache() {
                    @Override
                    public void put(RepositorySystemSession ignored, Object key, Object value) {
                        cache.compute(key, (_, _) -> value);
                    }

                    @Override
                    public Object get(RepositorySystemSession ignored, Object key) {
                        return cache.get(key);
                    }
                })
                .setTransferListener(new AbstractTransferListener() {
                    @Override
                    public void transferStarted(TransferEvent event) {
                        String name = event.getResource().getResourceName();
                        long size = event.getResource().getContentLength();
                        progress.accept("downloading " + name.substring(name.lastIndexOf('/') + 1)
                                + (size < 0 ? "" : ", " + size + " bytes"));
                    }

                    @Override
                    public void transferSucceeded(TransferEvent event) {
                        downloads.accept(event.getTransferredBytes());
                    }
                })
                .setRepositoryListener(new AbstractRepositoryListener() {
                    @Override
                    public void artifactDescriptorMissing(RepositoryEvent event) {
                        Artifact pom = event.getArtifact();
                        warnings.accept("mvn:%s/%s/%s has no POM, so its dependencies are unknown."
                                .formatted(pom.getGroupId(), pom.getArtifactId(), pom.getBaseVersion()));
                    }
                });
        session.setLocalRepositoryManager(system.newLocalRepositoryManager(
                session, new LocalRepository(settings.localRepository().toFile())));
        repositories = settings.repositories();
    }

    /// The repositories that are contacted, in their order, with mirrors, proxies and credentials applied.
    public List<RemoteRepository> repositories() throws RepositoryException {
        List<RemoteRepository> all = new ArrayList<>();
        try {
            for (RemoteRepository repository : system.newResolutionRepositories(session, repositories)) {
                all.add(host.proxied(repository));
            }
        } catch (IOException e) {
            throw new RepositoryException(Kind.INVALID, e.getMessage(), e);
        }
        return all;
    }

    private List<RemoteRepository> repositories(Coordinates coordinates) {
        List<RemoteRepository> all = new ArrayList<>(repositories);
        String url = coordinates.repository();
        if (!url.isEmpty()) {
            // An id of its own, so that it never receives the credentials of a server in the settings.
            String id = "url-" + Sha256.of(url.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
            all.addFirst(new RemoteRepository.Builder(id, "default", url).build());
        }
        return system.newResolutionRepositories(session, all);
    }

    /// Downloads one artifact; of a version range, the highest version.
    public Artifact resolve(Coordinates coordinates) throws RepositoryException {
        List<RemoteRepository> remotes = repositories(coordinates);
        try {
            Version version = system.resolveVersionRange(
                            session, new VersionRangeRequest(coordinates.artifact(), remotes, null))
                    .getHighestVersion();
            if (version == null) {
                throw new RepositoryException(
                        Kind.NOT_FOUND, "%s cannot be resolved: no version is in the range.".formatted(coordinates));
            }
            Artifact wanted = coordinates.artifact().setVersion(version.toString());
            return verified(system.resolveArtifact(session, new ArtifactRequest(wanted, remotes, null)));
        } catch (VersionRangeResolutionException | ArtifactResolutionException e) {
            throw failure(coordinates, e);
        }
    }

    /// Downloads an artifact and its runtime class path, as Maven does for a project that depends on it.
    ///
    /// @param managed versions that override those in the POMs
    /// @return the artifact first
    public List<Artifact> resolveWithDependencies(Coordinates coordinates, List<Artifact> managed)
            throws RepositoryException {
        var collect = new CollectRequest(
                List.of(new Dependency(coordinates.artifact(), "compile")),
                managed.stream().map(artifact -> new Dependency(artifact, "")).toList(),
                repositories(coordinates));
        try {
            var request = new DependencyRequest(collect, DependencyFilterUtils.classpathFilter("runtime"));
            List<Artifact> artifacts = new ArrayList<>();
            for (ArtifactResult result :
                    system.resolveDependencies(session, request).getArtifactResults()) {
                artifacts.add(verified(result));
            }
            return artifacts;
        } catch (DependencyResolutionException e) {
            throw failure(coordinates, e);
        }
    }

    /// Maven by default keeps a download whose checksum is wrong, so a shared local repository is checked too.
    private static Artifact verified(ArtifactResult result) throws RepositoryException {
        Artifact artifact = result.getArtifact();
        Path checksum = Path.of(artifact.getFile() + ".sha1");
        try {
            if (Files.exists(checksum)) {
                String actual = ChecksumAlgorithmHelper.calculate(
                                artifact.getFile(), List.of(new Sha1ChecksumAlgorithmFactory()))
                        .get(Sha1ChecksumAlgorithmFactory.NAME);
                if (!Files.readString(checksum, StandardCharsets.ISO_8859_1).matches("(?is).*" + actual + ".*")) {
                    throw new RepositoryException(
                            Kind.INVALID,
                            "%s is refused: %s does not match its checksum. Delete the file to download it again."
                                    .formatted(Coordinates.text(artifact), artifact.getFile()));
                }
            }
            return artifact;
        } catch (IOException e) {
            throw new RepositoryException(Kind.STORAGE, "%s cannot be read: %s.".formatted(artifact.getFile(), e), e);
        }
    }

    /// The licenses that an artifact's POM names, or empty.
    public String license(Coordinates coordinates) throws RepositoryException {
        try {
            var request = new ArtifactDescriptorRequest(coordinates.artifact(), repositories(coordinates), null);
            return system.readArtifactDescriptor(session, request).getProperties().entrySet().stream()
                    .filter(entry -> entry.getKey().matches("license\\.\\d+\\.name") && entry.getValue() != null)
                    .map(entry -> entry.getValue().toString())
                    .sorted()
                    .collect(Collectors.joining(", "));
        } catch (ArtifactDescriptorException e) {
            throw failure(coordinates, e);
        }
    }

    private static RepositoryException failure(Coordinates coordinates, Exception e) {
        List<Throwable> causes = Stream.<Throwable>iterate(e, t -> t != null, Throwable::getCause)
                .toList();
        var message = new StringBuilder();
        for (Throwable cause : causes) {
            String text = String.valueOf(cause.getMessage()).replaceAll("\\s+", " ");
            if (message.indexOf(text) < 0) {
                message.append(": ").append(text);
            }
        }
        Kind kind = Kind.UNAVAILABLE;
        if (causes.stream().anyMatch(ChecksumFailureException.class::isInstance)) {
            kind = Kind.INVALID;
        } else if (causes.stream().anyMatch(ArtifactNotFoundException.class::isInstance)) {
            kind = Kind.NOT_FOUND;
        }
        return new RepositoryException(
                kind,
                "%s cannot be resolved%s. `maven settings` shows the repositories.".formatted(coordinates, message),
                e);
    }

    @Override
    public void close() {
        system.shutdown();
        // The HTTP transport keeps its connection pool in the cache and never closes it.
        for (Object value : cache.values()) {
            if (value instanceof Closeable pool) {
                try {
                    pool.close();
                } catch (IOException e) {
                    System.getLogger(MavenSession.class.getName()).log(Level.WARNING, "connections stay open", e);
                }
            }
        }
    }
}
