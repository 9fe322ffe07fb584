package network.mycelium.containers.images.serve;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Incoming;

/// Blobs that are being pushed, each known by a name that only who pushes it knows. Threading: any; one request at a
/// time
/// for each upload.
final class Uploads {
    /// The limit of concurrent uploads. A further upload aborts the one that has been idle longest.
    private static final int MAX = 100;

    private static final long PATIENCE = Duration.ofHours(1).toNanos();

    private final ImageStore store;
    private final Map<String, Upload> uploads = new LinkedHashMap<>();

    private static final class Upload {
        private final Incoming blob;
        private long used = System.nanoTime();

        private Upload(Incoming blob) {
            this.blob = blob;
        }
    }

    Uploads(ImageStore store) {
        this.store = store;
    }

    String begin() throws IOException {
        var upload = new Upload(store.begin());
        String name = UUID.randomUUID().toString();
        synchronized (uploads) {
            for (Iterator<Upload> i = uploads.values().iterator(); i.hasNext(); ) {
                Upload old = i.next();
                if (uploads.size() >= MAX || upload.used - old.used > PATIENCE) {
                    i.remove();
                    old.blob.discard();
                }
            }
            uploads.put(name, upload);
        }
        return name;
    }

    private Upload find(String name) throws RegistryError {
        synchronized (uploads) {
            // At the end, as the one that was used last.
            Upload upload = uploads.remove(name);
            if (upload == null) {
                throw new RegistryError(404, "BLOB_UPLOAD_UNKNOWN", "This upload is unknown or was aborted.");
            }
            upload.used = System.nanoTime();
            uploads.put(name, upload);
            return upload;
        }
    }

    long size(String name) throws RegistryError {
        Upload upload = find(name);
        synchronized (upload) {
            return upload.blob.size();
        }
    }

    /// Adds a chunk.
    ///
    /// @param from where it begins, if that was said
    /// @return how many bytes are there then
    long add(String name, Optional<Long> from, InputStream chunk) throws IOException, RegistryError {
        Upload upload = find(name);
        synchronized (upload) {
            if (from.isPresent() && from.get() != upload.blob.size()) {
                throw new RegistryError(
                        416, "BLOB_UPLOAD_INVALID", "The next byte should be number " + upload.blob.size() + ".");
            }
            upload.blob.add(chunk, Long.MAX_VALUE);
            return upload.blob.size();
        }
    }

    void finish(String name, Digest digest) throws IOException, RegistryError {
        Upload upload = find(name);
        synchronized (upload) {
            remove(name);
            if (!store.keep(upload.blob, digest)) {
                throw new RegistryError(400, "DIGEST_INVALID", "The pushed content does not match its digest.");
            }
        }
    }

    void cancel(String name) throws IOException, RegistryError {
        Upload upload = find(name);
        synchronized (upload) {
            remove(name);
            upload.blob.discard();
        }
    }

    private void remove(String name) {
        synchronized (uploads) {
            uploads.remove(name);
        }
    }

    /// Gives up all.
    void close() throws IOException {
        synchronized (uploads) {
            for (Upload upload : uploads.values()) {
                upload.blob.discard();
            }
            uploads.clear();
        }
    }
}
