package network.mycelium.containers.images.fetch;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.ImageSource.Download;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Incoming;
import network.mycelium.repository.blob.BlobSink;

/// Downloads missing blobs into the store from any source. It resumes a partial download, also after a crash and from
/// another source. Thread-safe.
public final class Fetcher {
    private static final System.Logger LOG = System.getLogger(Fetcher.class.getName());
    /// How often an origin may break off without having given much more.
    private static final int MAX_FAILURES = 3;

    private static final long MUCH = 64 << 10;

    private final ImageStore store;
    private final List<Origin> origins;

    /// @param origins in the order in which they are asked
    public Fetcher(ImageStore store, List<Origin> origins) {
        this.store = store;
        this.origins = List.copyOf(origins);
    }

    /// What a name means to others, whatever it means here. The document is in the store then.
    ///
    /// @throws ImageFault if nobody knows it, with what each said
    public Descriptor find(Reference reference) throws IOException {
        List<String> answers = new ArrayList<>();
        for (Origin origin : origins) {
            try {
                Optional<Descriptor> found = find(reference, origin);
                if (found.isPresent()) {
                    return found.get();
                }
                answers.add(origin + ": not there");
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "{0} could not resolve {1}", origin, reference, e);
                answers.add(origin + ": " + ImageFault.reason(e));
            }
        }
        throw new ImageFault("The image %s cannot be found. %s".formatted(reference.familiar(), said(answers)));
    }

    private static String said(List<String> answers) {
        return answers.isEmpty() ? "No member or registry is available." : String.join("; ", answers);
    }

    /// What a name means to one origin; empty if that does not know it.
    Optional<Descriptor> find(Reference reference, Origin origin) throws IOException {
        Optional<Origin.Found> found = origin.find(reference);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Descriptor image = found.get().image();
        Optional<Digest> wanted = reference.digest();
        if (wanted.isPresent() && !wanted.get().equals(image.digest())) {
            throw new ImageFault("it answers with another image, %s".formatted(image.digest()));
        }
        if (image.size() > DocumentReader.MAX_DOCUMENT) {
            throw new ImageFault("its document is larger than %d bytes".formatted(DocumentReader.MAX_DOCUMENT));
        }
        if (found.get().content().isPresent()) {
            byte[] content = found.get().content().get();
            if (!image.digest().matches(content)) {
                throw new ImageFault("its document does not match its digest");
            }
            store.put(content, image.digest());
        } else {
            fetch(reference, image);
        }
        return Optional.of(image);
    }

    /// Brings a blob here unless it is.
    ///
    /// @throws ImageFault if nobody has it as it should be, with what each said, or there is no room
    public void fetch(Reference reference, Descriptor blob) throws IOException {
        if (store.blob(blob.digest()).isEmpty()) {
            store.locked(blob.digest(), () -> {
                if (store.blob(blob.digest()).isEmpty()) {
                    fetchAlone(reference, blob);
                }
                return null;
            });
        }
    }

    private void fetchAlone(Reference reference, Descriptor blob) throws IOException {
        List<String> answers = new ArrayList<>();
        for (Origin origin : origins) {
            try {
                if (fetch(reference, blob, origin)) {
                    return;
                }
                answers.add(origin + ": not there");
            } catch (NoRoom e) {
                throw e.why;
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "{0} could not provide {1}", origin, blob.digest(), e);
                answers.add(origin + ": " + ImageFault.reason(e));
            }
        }
        throw new ImageFault("A part of the image %s cannot be fetched, %s. %s"
                .formatted(reference.familiar(), blob.digest(), said(answers)));
    }

    /// Asking somebody else would not help.
    private static final class NoRoom extends IOException {
        private static final long serialVersionUID = 1;
        private final ImageFault why;

        private NoRoom(ImageFault why) {
            super(why);
            this.why = why;
        }
    }

    private boolean fetch(Reference reference, Descriptor blob, Origin origin) throws IOException {
        Download download;
        try (var sink = new StoreSink(blob)) {
            download = origin.download(blob, sink);
        }
        return download == Download.INCOMPLETE ? stream(reference, blob, origin) : download == Download.STORED;
    }

    /// Opens the partial blob at first use, because that reads all of it.
    private final class StoreSink implements BlobSink, Closeable {
        private final Descriptor blob;
        private Incoming incoming;

        StoreSink(Descriptor blob) {
            this.blob = blob;
        }

        private Incoming incoming() throws IOException {
            if (incoming == null) {
                incoming = store.resume(blob.digest());
                if (incoming.size() > blob.size()) {
                    incoming.restart();
                }
            }
            return incoming;
        }

        @Override
        public long size() throws IOException {
            return incoming().size();
        }

        @Override
        public void append(InputStream bytes) throws IOException {
            IOException broken = add(bytes, incoming(), blob.size());
            if (broken != null) {
                throw broken;
            }
        }

        @Override
        public boolean commit() throws IOException {
            boolean matches = store.keep(incoming(), blob.digest());
            close();
            return matches;
        }

        @Override
        public void discard() throws IOException {
            incoming().restart();
        }

        @Override
        public void close() throws IOException {
            if (incoming != null) {
                incoming.close();
                incoming = null;
            }
        }
    }

    private boolean stream(Reference reference, Descriptor blob, Origin origin) throws IOException {
        for (int failures = 0; ; ) {
            try (Incoming incoming = store.resume(blob.digest())) {
                long before = incoming.size();
                if (before > blob.size()) {
                    incoming.restart();
                }
                IOException broken = null;
                if (incoming.size() < blob.size()) {
                    Optional<InputStream> in = origin.open(reference, blob, incoming.size());
                    if (in.isEmpty()) {
                        return false;
                    }
                    broken = add(in.get(), incoming, blob.size());
                }
                if (incoming.size() == blob.size()) {
                    if (store.keep(incoming, blob.digest())) {
                        return true;
                    }
                    broken = new IOException("the data does not match its digest");
                }
                if (incoming.size() < before + MUCH && ++failures >= MAX_FAILURES || broken instanceof NoRoom) {
                    throw broken == null ? new IOException("the download ended early") : broken;
                }
            }
        }
    }

    /// @return why it ended early, null if the stream came to its end
    private static IOException add(InputStream in, Incoming incoming, long size) throws IOException {
        try (in) {
            incoming.add(in, size);
            return null;
        } catch (ImageFault e) {
            // What takes the last of the disk must not stay there.
            incoming.discard();
            return new NoRoom(e);
        } catch (IOException e) {
            return e;
        }
    }
}
