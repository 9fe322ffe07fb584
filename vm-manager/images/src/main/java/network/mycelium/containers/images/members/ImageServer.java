package network.mycelium.containers.images.members;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mycelium.containers.images.compat.LegacyBlobStream;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Named;
import network.mycelium.wire.Delimited;

/// Resolves image names for other members, and reports which blobs this node has. Threading: a thread for each stream.
public final class ImageServer {
    /// Blobs given at once; who asks for more waits, and is told then to ask somebody else.
    private static final int AT_ONCE = 16;

    private static final Duration WAIT = Duration.ofSeconds(5);

    private final ImageStore store;
    private final Semaphore places = new Semaphore(AT_ONCE, true);

    public ImageServer(ImageStore store) {
        this.store = store;
    }

    /// Answers until the other side ends the stream.
    ///
    /// @param in the caller closes it and sets its read timeout
    /// @throws IOException if the stream breaks, or what comes is no request
    public void serve(InputStream in, OutputStream out) throws IOException {
        for (byte[] message; (message = Delimited.readOrEnd(in, ImageRequest.MAX_SIZE)) != null; ) {
            ImageRequest request;
            try {
                request = ImageRequest.read(message);
            } catch (IllegalArgumentException e) {
                throw new IOException("Invalid image request from a member: " + e.getMessage(), e);
            }
            if (hasPlace()) {
                try {
                    answer(request, out);
                } finally {
                    places.release();
                }
            } else {
                send(out, ImageAnswer.BUSY);
            }
            out.flush();
        }
    }

    private boolean hasPlace() throws InterruptedIOException {
        try {
            return places.tryAcquire(WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted before a member got an image");
        }
    }

    private static void send(OutputStream out, ImageAnswer answer) throws IOException {
        out.write(Delimited.frame(answer.write()));
    }

    private void answer(ImageRequest request, OutputStream out) throws IOException {
        if (request.blob().isEmpty()) {
            send(out, find(request.reference()));
            return;
        }
        Optional<Path> file = request.blob().flatMap(store::blob);
        long size = file.isPresent() ? Files.size(file.get()) : 0;
        if (file.isEmpty() || request.offset() > size) {
            send(out, ImageAnswer.NOTHING);
            return;
        }
        send(out, new ImageAnswer(size + 1, Optional.empty(), "", false, false));
        LegacyBlobStream.send(file.get(), request.offset(), out);
    }

    private ImageAnswer find(String name) throws IOException {
        Reference reference;
        try {
            reference = Reference.parse(name);
        } catch (IllegalArgumentException e) {
            throw new IOException("A member requested an invalid image name: " + e.getMessage(), e);
        }
        boolean imported = store.find(reference).filter(Named::kept).isPresent();
        return store.described(reference).map(image -> known(image, imported)).orElse(ImageAnswer.NOTHING);
    }

    private static ImageAnswer known(Descriptor image, boolean imported) {
        return new ImageAnswer(image.size() + 1, Optional.of(image.digest()), image.mediaType(), false, imported);
    }
}
