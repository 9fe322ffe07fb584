package network.mycelium.containers.images.registry;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Referrers;
import network.mycelium.support.web.WebRequest.Body;
import network.mycelium.support.web.WebResponse;

/// One image on its way to a registry: blobs first, documents after what they name, the tag last. Threading: one
/// thread.
final class Push {
    private static final String ACTIONS = "pull,push";

    private final Registries registries;
    private final ImageStore store;
    private final Reference from;
    private final Reference to;
    private final Set<Digest> done = new HashSet<>();

    Push(Registries registries, ImageStore store, Reference from, Reference to) {
        this.registries = registries;
        this.store = store;
        this.from = from;
        this.to = to;
    }

    void push(Descriptor image) throws IOException {
        parts(image);
        document(image, to.tag().isEmpty() ? image.digest().toString() : to.tag());
        for (Digest digest : Set.copyOf(done)) {
            Reference name = Referrers.name(from, digest);
            Optional<Descriptor> index = store.described(name);
            if (index.isPresent()) {
                parts(index.get());
                document(index.get(), name.tag());
            }
        }
    }

    private void parts(Descriptor document) throws IOException {
        done.add(document.digest());
        ImageDocument read = store.document(document);
        for (Descriptor part : read.parts()) {
            if (store.blob(part.digest()).isEmpty()
                    && (read instanceof ImageDocument.Index || MediaTypes.isForeign(part.mediaType()))) {
                continue;
            }
            if (MediaTypes.DOCUMENTS.contains(part.mediaType())) {
                parts(part);
                document(part, part.digest().toString());
            } else {
                blob(part);
            }
        }
    }

    private Path file(Descriptor blob) throws ImageFault {
        return store.blob(blob.digest())
                .orElseThrow(() -> new ImageFault(
                        "A part of the image is not here, so it cannot be pushed: " + blob.digest() + "."));
    }

    private void blob(Descriptor blob) throws IOException {
        Path file = file(blob);
        try (WebResponse there = send("HEAD", "blobs/" + blob.digest(), Map.of(), Body.NONE)) {
            if (there.status() == 200) {
                return;
            }
        }
        URI place;
        try (WebResponse begun = send("POST", "blobs/uploads/", Map.of(), Body.NONE)) {
            expect(begun, 202);
            place = begun.location();
        }
        String address = place + (place.getRawQuery() == null ? "?" : "&") + "digest=" + blob.digest();
        var content = new Body(() -> Files.newInputStream(file), Files.size(file));
        try (WebResponse sent = send("PUT", address, Map.of("Content-Type", "application/octet-stream"), content)) {
            expect(sent, 201);
        }
    }

    private void document(Descriptor document, String name) throws IOException {
        Path file = file(document);
        var content = new Body(() -> Files.newInputStream(file), Files.size(file));
        try (WebResponse sent =
                send("PUT", "manifests/" + name, Map.of("Content-Type", document.mediaType()), content)) {
            expect(sent, 201);
        }
    }

    private WebResponse send(String method, String path, Map<String, String> headers, Body body) throws IOException {
        return registries.send(method, to, path, ACTIONS, headers, body);
    }

    private static void expect(WebResponse answer, int status) throws IOException {
        if (answer.status() != status) {
            throw RegistryClient.failure(answer);
        }
    }
}
