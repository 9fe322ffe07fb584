package network.mycelium.containers.images.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.node.command.Json;

/// What speaks of an image, such as its signatures: an index whose tag is the image's digest, as OCI has it for
/// registries
/// that know no better. So it is pushed, pulled and asked for as every image is. Threading: any.
public final class Referrers {
    /// Without a limit, any client with push access could add referrers indefinitely.
    private static final int MAX = 100;

    private final ImageStore store;

    public Referrers(ImageStore store) {
        this.store = store;
    }

    /// Where the index of what speaks of an image is.
    public static Reference name(Reference repository, Digest subject) {
        return repository.tagged(tag(subject));
    }

    /// The distribution specification cuts the hash to 64 digits.
    static String tag(Digest subject) {
        return subject.algorithmName() + "-" + subject.hex().substring(0, 64);
    }

    /// Whether this is the name of such an index.
    public static boolean isName(Reference reference) {
        return reference.tag().matches("sha(256|512)-[0-9a-f]{64}");
    }

    /// @return empty if nothing speaks of it here
    public List<Descriptor> of(Reference repository, Digest subject) throws IOException {
        Optional<Descriptor> index = store.described(name(repository, subject));
        return index.isEmpty() ? List.of() : store.document(index.get()).parts();
    }

    /// The index as a document.
    ///
    /// @param type of what is wanted, empty for all
    public byte[] index(Reference repository, Digest subject, String type) throws IOException {
        return write(of(repository, subject), type);
    }

    /// Adds what speaks of an image, and is here.
    public synchronized void add(Reference repository, Digest subject, Descriptor artifact) throws IOException {
        List<Descriptor> all = new ArrayList<>(of(repository, subject));
        if (all.stream().anyMatch(each -> each.digest().equals(artifact.digest()))) {
            return;
        }
        if (all.size() >= MAX) {
            throw new ImageFault("More than %d signatures and other artifacts refer to %s.".formatted(MAX, subject));
        }
        all.add(artifact);
        replace(repository, subject, all);
    }

    /// Removes an artifact from the index of its subject.
    public synchronized void remove(Reference repository, Digest subject, Digest artifact) throws IOException {
        List<Descriptor> others = of(repository, subject).stream()
                .filter(each -> !each.digest().equals(artifact))
                .toList();
        if (others.isEmpty()) {
            store.remove(name(repository, subject));
        } else {
            replace(repository, subject, others);
        }
    }

    private void replace(Reference repository, Digest subject, List<Descriptor> all) throws IOException {
        byte[] index = write(all, "");
        Digest digest = store.put(index);
        store.name(name(repository, subject), new Descriptor(MediaTypes.INDEX, digest, index.length), true);
    }

    private static String kind(ImageDocument document) {
        return document.artifactType().isEmpty() && document instanceof ImageDocument.Manifest manifest
                ? manifest.config().mediaType()
                : document.artifactType();
    }

    private static Map<String, Object> described(Descriptor artifact, ImageDocument document) {
        Map<String, Object> described = new LinkedHashMap<>();
        described.put("mediaType", artifact.mediaType());
        described.put("digest", artifact.digest().toString());
        described.put("size", artifact.size());
        if (!kind(document).isEmpty()) {
            described.put("artifactType", kind(document));
        }
        described.put("annotations", document.annotations());
        return described;
    }

    private byte[] write(List<Descriptor> artifacts, String type) throws IOException {
        List<Object> shown = new ArrayList<>();
        for (Descriptor each : artifacts) {
            if (store.blob(each.digest()).isPresent()) {
                ImageDocument document = store.document(each);
                if (type.isEmpty() || type.equals(kind(document))) {
                    shown.add(described(each, document));
                }
            }
        }
        Map<String, Object> index = new LinkedHashMap<>();
        index.put("schemaVersion", 2);
        index.put("mediaType", MediaTypes.INDEX);
        index.put("manifests", shown);
        return Json.write(index).getBytes(UTF_8);
    }
}
