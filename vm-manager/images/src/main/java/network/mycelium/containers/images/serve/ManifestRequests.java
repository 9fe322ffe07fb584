package network.mycelium.containers.images.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Named;
import network.mycelium.containers.images.store.Referrers;

/// The documents of images, and their names. Threading: any.
final class ManifestRequests {
    private static final int MAX_TAGS = 10_000;

    private final ImageStore store;
    private final Optional<Fetcher> members;
    private final Referrers referrers;

    ManifestRequests(ImageStore store, Optional<Fetcher> members) {
        this.store = store;
        this.members = members;
        this.referrers = new Referrers(store);
    }

    Response answer(RegistryRequest request, Reference reference) throws IOException, RegistryError {
        return switch (request.method()) {
            case "GET", "HEAD" -> {
                Descriptor image = find(reference);
                byte[] json = Files.readAllBytes(store.blob(image.digest()).orElseThrow());
                yield Response.bytes(200, image.mediaType(), json).with("Docker-Content-Digest", image.digest());
            }
            case "PUT" -> put(request, reference);
            case "DELETE" -> {
                if (!(reference.digest().isPresent() ? delete(reference) : store.remove(reference))) {
                    throw unknown(reference);
                }
                yield Response.empty(202);
            }
            default -> throw Registry.unsupported();
        };
    }

    /// Removes a manifest from a repository, with its tags there. Content that is deployed or in another image stays.
    private boolean delete(Reference manifest) throws IOException {
        Optional<Descriptor> image = store.described(manifest);
        if (image.isEmpty()) {
            return false;
        }
        Digest digest = image.get().digest();
        Optional<Descriptor> subject = store.document(image.get()).subject();
        if (subject.isPresent()) {
            referrers.remove(manifest, subject.get().digest(), digest);
        }
        for (Named named : store.all()) {
            if (Parts.isSame(named.reference(), manifest)
                    && named.image().digest().equals(digest)) {
                store.remove(named.reference());
            }
        }
        return true;
    }

    private static RegistryError unknown(Reference reference) {
        return new RegistryError(404, "MANIFEST_UNKNOWN", "There is no image %s here.".formatted(reference.familiar()));
    }

    private Descriptor find(Reference reference) throws IOException, RegistryError {
        Optional<Descriptor> here = store.described(reference);
        if (here.isPresent()) {
            return here.get();
        }
        if (members.isEmpty()) {
            throw unknown(reference);
        }
        try {
            Descriptor image = members.get().find(reference);
            store.name(reference, image, false);
            return image;
        } catch (ImageFault e) {
            throw new RegistryError(404, "MANIFEST_UNKNOWN", e.getMessage());
        }
    }

    private Response put(RegistryRequest request, Reference reference) throws IOException, RegistryError {
        byte[] json = request.body().readNBytes(DocumentReader.MAX_DOCUMENT + 1);
        if (json.length > DocumentReader.MAX_DOCUMENT) {
            throw new RegistryError(413, "SIZE_INVALID", "An image's document has 4 MiB at most.");
        }
        String asked = request.query().getOrDefault("digest", "");
        Digest digest = reference.digest().orElse(asked.isEmpty() ? Digest.of(json) : Registry.digest(asked));
        if (!digest.matches(json)) {
            throw new RegistryError(400, "DIGEST_INVALID", "The pushed content does not match its digest.");
        }
        ImageDocument document;
        try {
            document = DocumentReader.read(json, request.header("Content-Type").replaceFirst("\\s*;.*", ""));
        } catch (ImageFault e) {
            throw new RegistryError(400, "MANIFEST_INVALID", e.getMessage());
        }
        if (document instanceof ImageDocument.Manifest) {
            for (Descriptor part : document.parts()) {
                if (store.blob(part.digest()).isEmpty() && !MediaTypes.isForeign(part.mediaType())) {
                    throw new RegistryError(
                            404, "MANIFEST_BLOB_UNKNOWN", "Push the blob %s first.".formatted(part.digest()));
                }
            }
        }
        store.put(json, digest);
        var image = new Descriptor(document.mediaType(), digest, json.length);
        store.name(reference, image, reference.digest().isEmpty());
        Response response = Response.empty(201)
                .with("Location", "/v2/%s/manifests/%s".formatted(Parts.path(reference), digest))
                .with("Docker-Content-Digest", digest);
        if (document.subject().isPresent()) {
            Digest subject = document.subject().get().digest();
            referrers.add(reference, subject, image);
            return response.with("OCI-Subject", subject);
        }
        return response;
    }

    /// All repositories, as Docker's registry lists them; the specification has no such list.
    Response catalog() {
        List<String> names = store.all().stream()
                .map(named -> Parts.path(named.reference()))
                .distinct()
                .sorted()
                .toList();
        return Response.json(200, Map.of("repositories", names));
    }

    Response tags(RegistryRequest request, Reference repository) throws RegistryError {
        if (!"GET".equals(request.method())) {
            throw Registry.unsupported();
        }
        List<String> all = store.all().stream()
                .map(Named::reference)
                .filter(name -> Parts.isSame(name, repository) && name.digest().isEmpty())
                .map(Reference::tag)
                .sorted()
                .toList();
        if (all.isEmpty()) {
            throw new RegistryError(404, "NAME_UNKNOWN", "There is no image of this name here.");
        }
        String last = request.query().getOrDefault("last", "");
        String count = request.query().getOrDefault("n", "");
        int n = count.matches("\\d{1,4}") ? Integer.parseInt(count) : MAX_TAGS;
        List<String> after = all.stream().filter(tag -> tag.compareTo(last) > 0).toList();
        List<String> shown = after.subList(0, Math.min(n, after.size()));
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("name", Parts.path(repository));
        answer.put("tags", shown);
        Response response = Response.json(200, answer);
        return shown.isEmpty() || shown.size() == after.size()
                ? response
                : response.with(
                        "Link",
                        "</v2/%s/tags/list?n=%d&last=%s>; rel=\"next\""
                                .formatted(Parts.path(repository), n, shown.getLast()));
    }

    /// What speaks of an image, as its signatures do.
    Response referrers(RegistryRequest request, Reference repository, Digest subject)
            throws IOException, RegistryError {
        if (!"GET".equals(request.method())) {
            throw Registry.unsupported();
        }
        String type = request.query().getOrDefault("artifactType", "");
        Response response = Response.bytes(200, MediaTypes.INDEX, referrers.index(repository, subject, type));
        return type.isEmpty() ? response : response.with("OCI-Filters-Applied", "artifactType");
    }
}
