package network.mycelium.containers.images.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;

/// Blobs, given and taken. Threading: any.
final class BlobRequests {
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d{1,18})-(\\d{0,18})");
    private static final Pattern CONTENT_RANGE = Pattern.compile("(?:bytes )?(\\d{1,18})-\\d{1,18}(?:/.*)?");

    private final ImageStore store;
    private final Optional<Fetcher> members;
    private final Uploads uploads;

    BlobRequests(ImageStore store, Optional<Fetcher> members, Uploads uploads) {
        this.store = store;
        this.members = members;
        this.uploads = uploads;
    }

    Response answer(RegistryRequest request, Reference reference, Digest digest) throws IOException, RegistryError {
        if ("DELETE".equals(request.method())) {
            return delete(digest);
        }
        if (!"GET".equals(request.method()) && !"HEAD".equals(request.method())) {
            throw Registry.unsupported();
        }
        Path file = find(reference, digest);
        long size = Files.size(file);
        Matcher range = RANGE.matcher(request.header("Range"));
        if ("GET".equals(request.method()) && range.matches()) {
            long from = Long.parseLong(range.group(1));
            long to = range.group(2).isEmpty() ? size - 1 : Math.min(size - 1, Long.parseLong(range.group(2)));
            if (from > to) {
                return Response.empty(416).with("Content-Range", "bytes */" + size);
            }
            return Response.file(206, file, from, to - from + 1)
                    .with("Content-Range", "bytes %d-%d/%d".formatted(from, to, size))
                    .with("Docker-Content-Digest", digest);
        }
        return Response.file(200, file, 0, size).with("Accept-Ranges", "bytes").with("Docker-Content-Digest", digest);
    }

    private Response delete(Digest digest) throws IOException, RegistryError {
        if (store.blob(digest).isEmpty()) {
            throw unknown();
        }
        if (!store.removeUnused(digest)) {
            throw new RegistryError(405, "DENIED", "An image uses this blob. Delete its manifest first.");
        }
        return Response.empty(202);
    }

    private static RegistryError unknown() {
        return new RegistryError(404, "BLOB_UNKNOWN", "There is no such blob here.");
    }

    private Path find(Reference reference, Digest digest) throws IOException, RegistryError {
        Optional<Path> here = store.blob(digest);
        if (here.isEmpty() && members.isPresent()) {
            Optional<Descriptor> part = Parts.named(store, reference, digest);
            if (part.isPresent()) {
                members.get().fetch(reference, part.get());
                here = store.blob(digest);
            }
        }
        return here.orElseThrow(BlobRequests::unknown);
    }

    /// @param name of the upload, empty to begin one
    Response upload(RegistryRequest request, Reference reference, String name) throws IOException, RegistryError {
        if (name.isEmpty() != "POST".equals(request.method())) {
            throw Registry.unsupported();
        }
        String digest = request.query().getOrDefault("digest", "");
        return switch (request.method()) {
            case "POST" -> begin(request, reference, digest);
            case "PATCH" -> {
                Matcher range = CONTENT_RANGE.matcher(request.header("Content-Range"));
                Optional<Long> from = range.matches() ? Optional.of(Long.valueOf(range.group(1))) : Optional.empty();
                yield progress(202, reference, name, uploads.add(name, from, request.body()));
            }
            case "PUT" -> {
                Digest expected = Registry.digest(digest);
                Matcher range = CONTENT_RANGE.matcher(request.header("Content-Range"));
                Optional<Long> from = range.matches() ? Optional.of(Long.valueOf(range.group(1))) : Optional.empty();
                uploads.add(name, from, request.body());
                uploads.finish(name, expected);
                yield created(reference, expected);
            }
            case "GET" -> progress(204, reference, name, uploads.size(name));
            case "DELETE" -> {
                uploads.cancel(name);
                yield Response.empty(204);
            }
            default -> throw Registry.unsupported();
        };
    }

    private Response begin(RegistryRequest request, Reference reference, String digest)
            throws IOException, RegistryError {
        String mount = request.query().getOrDefault("mount", "");
        if (!mount.isEmpty() && store.blob(Registry.digest(mount)).isPresent()) {
            return created(reference, Registry.digest(mount));
        }
        if (digest.isEmpty()) {
            return progress(202, reference, uploads.begin(), 0);
        }
        Digest expected = Registry.digest(digest);
        String name = uploads.begin();
        uploads.add(name, Optional.empty(), request.body());
        uploads.finish(name, expected);
        return created(reference, expected);
    }

    private static Response created(Reference reference, Digest digest) {
        return Response.empty(201)
                .with("Location", "/v2/%s/blobs/%s".formatted(Parts.path(reference), digest))
                .with("Docker-Content-Digest", digest);
    }

    private static Response progress(int status, Reference reference, String name, long size) {
        return Response.empty(status)
                .with("Location", "/v2/%s/blobs/uploads/%s".formatted(Parts.path(reference), name))
                .with("Docker-Upload-UUID", name)
                .with("Range", "0-" + Math.max(0, size - 1));
    }
}
