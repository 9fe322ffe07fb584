package network.mycelium.telemetry.models.runner;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Predicate;
import network.mycelium.files.Sha256;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Obtains the jar of ONNX Runtime, and pins it in the content store, from which other members get it. Thread-safe.
public final class RuntimeStore {
    private static final Logger LOG = System.getLogger(RuntimeStore.class.getName());

    private final RuntimeRelease release;
    private final ContentStore content;
    private final Predicate<Cid> onMembers;
    private final Downloader maven;

    /// Downloads an artifact from a Maven repository.
    public interface Downloader {
        /// Returns a file that the caller only reads.
        Path download(String coordinates) throws IOException;
    }

    /// Where to look for the jar. A request to the members that none can serve ends only with its timeout.
    enum Search {
        /// For a task of a member, which has the jar. A submitter cannot make this node download anything else.
        MEMBERS,
        /// For a model that some member has added, and so had the jar.
        MEMBERS_THEN_MAVEN,
        /// The members are asked only if one is known to have it.
        HOLDERS_THEN_MAVEN
    }

    /// @param onMembers whether a reachable member is known to store some content
    public RuntimeStore(RuntimeRelease release, ContentStore content, Predicate<Cid> onMembers, Downloader maven) {
        this.release = release;
        this.content = content;
        this.onMembers = onMembers;
        this.maven = maven;
    }

    /// The release that it obtains.
    public RuntimeRelease release() {
        return release;
    }

    /// Whether this node has the jar, or has begun to fetch it.
    public boolean isStored() {
        return content.has(release.content());
    }

    /// Pins a jar that an operator or Maven supplied.
    ///
    /// @throws IOException if it is not the release
    public void add(Path jar) throws IOException {
        if (!Files.isRegularFile(jar)) {
            throw new IOException("%s is not a file: expected %s.".formatted(jar, release.fileName()));
        }
        verify(jar, jar.toString());
        try (InputStream in = Files.newInputStream(jar)) {
            Cid added = content.add(in);
            if (!added.equals(release.content())) {
                content.unpin(added);
                throw new IOException("%s has the CID %s: expected %s.".formatted(jar, added, release.content()));
            }
        }
    }

    private void verify(Path jar, String source) throws IOException {
        String hash = Sha256.of(jar);
        if (!hash.equals(release.sha256())) {
            throw new IOException("%s is not %s: its SHA-256 is %s, expected %s. Delete it, and download it again."
                    .formatted(source, release.fileName(), hash, release.sha256()));
        }
    }

    /// Writes the verified jar to a file.
    void copyTo(Path target, Search search) throws IOException {
        pin(search);
        try (InputStream in = content.open("/ipfs/" + release.content())) {
            Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
        }
        verify(target, "The content " + release.content());
    }

    private void pin(Search search) throws IOException {
        if (search != Search.HOLDERS_THEN_MAVEN || isStored() || onMembers.test(release.content())) {
            try {
                content.pin(release.content());
                return;
            } catch (IOException e) {
                if (search == Search.MEMBERS || Thread.currentThread().isInterrupted()) {
                    throw unavailable(e);
                }
                LOG.log(Level.INFO, "No member sent ONNX Runtime: {0}", e.getMessage());
            }
        }
        LOG.log(Level.INFO, "Downloading {0}", release.coordinates());
        try {
            add(maven.download(release.coordinates()));
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    private IOException unavailable(IOException cause) {
        return new IOException(
                ("ONNX Runtime %s is unavailable. Without access to Maven Central, run `model runtime install %s`"
                                + " on one member. Cause: %s")
                        .formatted(release.version(), release.fileName(), cause.getMessage()),
                cause);
    }
}
