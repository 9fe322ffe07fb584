package network.mycelium.containers.images.trust;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Referrers;
import network.mycelium.node.command.Json;

/// Signatures of images, each an artifact that speaks of its image by OCI's rules. What is signed is the image's
/// digest, and
/// so all of it, but not its name. Threading: any.
public final class Signatures {
    /// What a signature is called by its kind.
    public static final String TYPE = "application/vnd.mycelium.image.signature.v1";

    private static final System.Logger LOG = System.getLogger(Signatures.class.getName());
    private static final String EMPTY = "application/vnd.oci.empty.v1+json";
    private static final String KEY = "network.mycelium.key";
    private static final String PURPOSE = "mycelium-image\n";
    private static final int MAX_SIGNATURE = 1024;

    private final ImageStore store;
    private final Fetcher others;
    private final Referrers referrers;

    /// @param others who may have signatures that are not here
    public Signatures(ImageStore store, Fetcher others) {
        this.store = store;
        this.others = others;
        this.referrers = new Referrers(store);
    }

    private static byte[] message(Digest image) {
        return (PURPOSE + image).getBytes(UTF_8);
    }

    /// Signs an image that is here; the signature is kept beside it.
    public void sign(Reference repository, Descriptor image, Signer signer) throws IOException {
        byte[] signature = signer.sign(message(image.digest()));
        byte[] nothing = "{}".getBytes(UTF_8);
        Map<String, Object> manifest = new LinkedHashMap<>();
        manifest.put("schemaVersion", 2);
        manifest.put("mediaType", MediaTypes.MANIFEST);
        manifest.put("artifactType", TYPE);
        manifest.put("config", described(EMPTY, store.put(nothing), nothing.length));
        manifest.put("layers", List.of(described(TYPE, store.put(signature), signature.length)));
        manifest.put("subject", described(image.mediaType(), image.digest(), image.size()));
        manifest.put("annotations", Map.of(KEY, signer.key()));
        byte[] json = Json.write(manifest).getBytes(UTF_8);
        referrers.add(repository, image.digest(), new Descriptor(MediaTypes.MANIFEST, store.put(json), json.length));
    }

    private static Map<String, Object> described(String type, Digest digest, long size) {
        Map<String, Object> described = new LinkedHashMap<>();
        described.put("mediaType", type);
        described.put("digest", digest.toString());
        described.put("size", size);
        return described;
    }

    /// Refuses an image that may not run here.
    ///
    /// @param digests of the image: its manifest's, and that of the index which led there
    /// @throws ImageFault if nobody signed one of them who should have
    public void check(Reference repository, List<Digest> digests, ImagePolicy policy) throws IOException {
        if (policy.isAny()) {
            return;
        }
        for (Digest digest : digests) {
            for (Descriptor artifact : referrers.of(repository, digest)) {
                if (isSigned(repository, digest, artifact, policy)) {
                    return;
                }
            }
        }
        for (Digest digest : digests) {
            for (Descriptor artifact : elsewhere(repository, digest)) {
                if (isSigned(repository, digest, artifact, policy)) {
                    referrers.add(repository, digest, artifact);
                    return;
                }
            }
        }
        throw new ImageFault(
                "The image %s may not run here: none of the %d publishers that this node trusts has signed it."
                        .formatted(repository.familiar(), policy.keys().size()));
    }

    private List<Descriptor> elsewhere(Reference repository, Digest digest) throws IOException {
        try {
            return store.document(others.find(Referrers.name(repository, digest)))
                    .parts();
        } catch (ImageFault e) {
            LOG.log(System.Logger.Level.DEBUG, "No source has signatures of {0}", digest, e);
            return List.of();
        }
    }

    /// Downloads all signatures of an image, from any signer, for the nodes that verify them.
    public void copy(Reference repository, Digest image) throws IOException {
        for (Descriptor artifact : elsewhere(repository, image)) {
            if (signature(repository, artifact, key -> true).isPresent()) {
                referrers.add(repository, image, artifact);
            }
        }
    }

    private boolean isSigned(Reference repository, Digest image, Descriptor artifact, ImagePolicy policy)
            throws IOException {
        return signature(repository, artifact, policy.keys()::contains)
                .filter(signature ->
                        policy.verifier().isSigned(signature.getKey(), message(image), signature.getValue()))
                .isPresent();
    }

    /// The key and the bytes of a signature. What cannot be had or read is none; another one may be.
    private Optional<Map.Entry<String, byte[]>> signature(
            Reference repository, Descriptor artifact, Predicate<String> keys) throws IOException {
        try {
            if (artifact.size() > DocumentReader.MAX_DOCUMENT) {
                return Optional.empty();
            }
            others.fetch(repository, artifact);
            if (!(store.document(artifact) instanceof ImageDocument.Manifest manifest)
                    || !manifest.artifactType().equals(TYPE)
                    || manifest.layers().size() != 1
                    || manifest.layers().getFirst().size() > MAX_SIGNATURE) {
                return Optional.empty();
            }
            String key = manifest.annotations().getOrDefault(KEY, "");
            if (!keys.test(key)) {
                return Optional.empty();
            }
            others.fetch(repository, manifest.layers().getFirst());
            Optional<Path> signature = store.blob(manifest.layers().getFirst().digest());
            return signature.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Map.entry(key, Files.readAllBytes(signature.get())));
        } catch (ImageFault e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} is not a signature", artifact.digest(), e);
            return Optional.empty();
        }
    }
}
