package network.mycelium.repository.delta;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.Optional;
import network.mycelium.files.Sha256;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleSource;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.delta.DeltaHistory.Result;
import network.mycelium.repository.delta.jar.JarDelta;
import network.mycelium.repository.delta.jar.Workspace;

/// Builds a bundle from a cached earlier version and a delta. If that fails, the cache asks its next source.
///
/// @param directory for temporary files
record DeltaSource(RepositoryIndex indexes, BundleStore store, Path directory, DeltaHistory history)
        implements BundleSource {
    @Override
    public String name() {
        return "delta";
    }

    @Override
    public boolean mayHave(BundleRef bundle) {
        return usable(bundle).isPresent();
    }

    private Optional<BundleDelta> usable(BundleRef bundle) {
        return indexes.deltas(bundle).stream()
                .filter(delta -> store.contains(delta.base()))
                .min(Comparator.comparingLong(BundleDelta::size));
    }

    @Override
    public InputStream open(BundleRef bundle) throws IOException {
        BundleDelta delta = usable(bundle).orElseThrow(() -> new IOException("no earlier version is cached"));
        BundleStore.Content content;
        try {
            content = store.loadDelta(bundle, delta).content();
        } catch (RepositoryException e) {
            history.add(bundle, delta, Result.UNAVAILABLE, e.getMessage());
            throw new IOException(e.getMessage(), e);
        }
        try {
            InputStream built = build(bundle, delta, content);
            history.add(bundle, delta, Result.APPLIED, "");
            System.getLogger(DeltaSource.class.getName())
                    .log(Level.INFO, "{0} is built from a delta of {1} bytes", bundle.id(), delta.size());
            return built;
        } catch (IOException e) {
            history.add(bundle, delta, Result.FAILED, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private InputStream build(BundleRef bundle, BundleDelta delta, BundleStore.Content content) throws IOException {
        try (var workspace = new Workspace(directory);
                InputStream in = content.open()) {
            ByteBuffer base = base(delta, workspace);
            FileChannel file = workspace.temporary();
            try {
                MessageDigest digest = Sha256.start();
                var out = new DigestOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)), digest);
                JarDelta.apply(base, in, out, bundle.size(), workspace);
                out.flush();
                if (!Sha256.finish(digest).equals(bundle.sha256())) {
                    throw new IOException("the result does not have the digest in the index");
                }
                return Channels.newInputStream(file.position(0));
            } catch (IOException | RuntimeException e) {
                file.close();
                throw e;
            }
        }
    }

    private ByteBuffer base(BundleDelta delta, Workspace workspace) throws IOException {
        try (SeekableByteChannel cached =
                store.open(delta.base()).orElseThrow(() -> new IOException("the earlier version left the cache"))) {
            MessageDigest digest = Sha256.start();
            ByteBuffer base = workspace.write(
                    cached.size(),
                    out -> Channels.newInputStream(cached).transferTo(new DigestOutputStream(out, digest)));
            if (!Sha256.finish(digest).equals(delta.base())) {
                throw new IOException("the cached earlier version is damaged");
            }
            return base;
        }
    }
}
