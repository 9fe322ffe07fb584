package network.mycelium.repository.provider.publish;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.DeltaEncoder;
import network.mycelium.repository.provider.index.IndexedResource;
import org.osgi.framework.Version;

/// Writes the deltas of a bundle into a repository directory, beside the bundles.
record DeltaPublisher(Path repository, DeltaEncoder encoder) {
    /// How many earlier versions get a delta.
    private static final int BASES = 3;

    /// Adds to a bundle the deltas that it lacks.
    ///
    /// @param all the bundles of the repository, whose files are written
    void addDeltas(IndexedResource target, Collection<IndexedResource> all) throws IOException {
        Version version = Version.parseVersion(target.ref().version());
        List<BundleRef> bases = all.stream()
                .filter(other -> other.ref().symbolicName().equals(target.ref().symbolicName()))
                .sorted(IndexedResource.ORDER)
                .map(IndexedResource::ref)
                .filter(other -> Version.parseVersion(other.version()).compareTo(version) < 0)
                .limit(BASES)
                .toList();
        for (BundleRef base : bases) {
            if (target.deltas().stream().noneMatch(delta -> delta.base().equals(base.sha256()))) {
                add(base, target);
            }
        }
    }

    private void add(BundleRef base, IndexedResource target) throws IOException {
        Path from = repository.resolve(RepositoryPublisher.file(base));
        if (!Files.isRegularFile(from) || !Sha256.of(from).equals(base.sha256())) {
            System.getLogger(DeltaPublisher.class.getName())
                    .log(Level.WARNING, "{0} gets no delta from {1}: that file is missing or damaged", target, from);
            return;
        }
        Path fresh = AtomicFiles.temporary(from.getParent());
        try {
            if (encoder.encode(from, repository.resolve(RepositoryPublisher.file(target.ref())), fresh)) {
                try (var file = FileChannel.open(fresh, StandardOpenOption.WRITE)) {
                    file.force(true);
                }
                BundleDelta delta = target.addDelta(base.sha256(), Sha256.of(fresh), Files.size(fresh));
                AtomicFiles.move(fresh, repository.resolve(file(delta)));
            }
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /// Its path in the repository.
    static String file(BundleDelta delta) {
        return "bundles/" + IndexedResource.deltaFile(delta.sha256());
    }

    /// Whether the repository has the file that the index lists.
    static boolean isIntact(Path repository, BundleDelta delta) throws IOException {
        Path file = repository.resolve(file(delta));
        return Files.isRegularFile(file) && Sha256.of(file).equals(delta.sha256());
    }
}
