package network.mycelium.repository.provider.publish;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import network.mycelium.files.AtomicFiles;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.NetworkRepository;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.provider.index.IndexDocument;

/// The repository of what this node's operator imported, signed with a publisher key of the node's own. The key and the
/// index share a directory, so a backup restores both or neither.
public final class NetworkImports {
    /// @param publisher id of the node's publisher key
    /// @param inEffect false while the charter requires more signatures
    public record Imported(List<BundleRef> bundles, String publisher, boolean inEffect) {}

    private final RepositoryPublisher publisher;
    private final Path key;
    private final Path repository;

    public NetworkImports(RepositoryPublisher publisher, Path directory) {
        this.publisher = publisher;
        this.key = directory.resolve("publisher.key");
        this.repository = directory.resolve("repository");
    }

    /// The directory of the repository, which may not exist yet.
    public Path repository() {
        return repository;
    }

    /// Signs the bundles and offers the new index to the network. If the network refuses, the index is restored, so
    /// that the bundles do not slip in with a later import.
    public synchronized Imported offer(List<BundleFile> bundles, NetworkRepository network) throws RepositoryException {
        Path index = repository.resolve(IndexDocument.FILE);
        try {
            AtomicFiles.createFolders(repository);
            String id = Files.exists(key) ? publisher.keyId(key) : publisher.generateKey(key);
            byte[] before = Files.exists(index) ? Files.readAllBytes(index) : null;
            List<BundleRef> published = publisher.publishFiles(repository, key, bundles, Instant.MAX);
            try {
                network.offer(repository, id);
            } catch (RepositoryException e) {
                if (before == null) {
                    AtomicFiles.delete(index);
                } else {
                    AtomicFiles.write(index, before);
                }
                throw e;
            }
            long sequence = RepositoryPublisher.readSigned(repository, id).sequence();
            return new Imported(
                    published,
                    id,
                    network.offers().stream().anyMatch(o -> o.publisher().equals(id) && o.sequence() == sequence));
        } catch (IOException e) {
            throw new RepositoryException(
                    Kind.STORAGE, "The repository %s cannot be written: %s.".formatted(repository, e), e);
        }
    }
}
