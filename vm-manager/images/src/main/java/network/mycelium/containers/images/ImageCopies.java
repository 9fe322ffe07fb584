package network.mycelium.containers.images;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Pin;
import network.mycelium.containers.images.trust.Signatures;

/// Whole copies of images that this node stores for others, for any platform and without unpacking them. They come from
/// members alone. All references have a digest. Thread-safe.
public final class ImageCopies {
    private static final System.Logger LOG = System.getLogger(ImageCopies.class.getName());
    private static final int MAX_DEPTH = 3;

    private final ImageStore store;
    private final Fetcher members;
    private final Signatures signatures;

    ImageCopies(ImageStore store, Fetcher members, Signatures signatures) {
        this.store = store;
        this.members = members;
        this.signatures = signatures;
    }

    /// The blobs of an image, of the platforms that are here completely.
    ///
    /// @return empty if no platform is
    public List<Descriptor> stored(Reference image) throws IOException {
        Optional<Descriptor> root = store.described(image);
        return root.isEmpty() ? List.of() : stored(root.get(), 1);
    }

    private List<Descriptor> stored(Descriptor at, int depth) throws IOException {
        if (depth > MAX_DEPTH || store.blob(at.digest()).isEmpty()) {
            return List.of();
        }
        List<Descriptor> blobs = new ArrayList<>();
        switch (store.document(at)) {
            case ImageDocument.Index index -> {
                for (Descriptor part : index.parts()) {
                    blobs.addAll(stored(part, depth + 1));
                }
            }
            case ImageDocument.Manifest manifest -> {
                if (runs(manifest)
                        && manifest.parts().stream()
                                .allMatch(part -> store.blob(part.digest()).isPresent())) {
                    blobs.addAll(manifest.parts());
                }
            }
        }
        if (!blobs.isEmpty()) {
            blobs.add(at);
        }
        return blobs;
    }

    /// Indexes also list attestations.
    static boolean runs(ImageDocument.Manifest manifest) {
        return manifest.layers().stream().allMatch(layer -> MediaTypes.isLayer(layer.mediaType()));
    }

    /// Fetches each platform of an image that members have, with its signatures.
    ///
    /// @throws ImageFault if no platform is complete afterwards
    public void fetch(Reference image) throws IOException {
        try (Pin _ = store.pin(List.of(digest(image)))) {
            Optional<Descriptor> here = store.described(image);
            Descriptor root = here.isPresent() ? here.get() : members.find(image);
            name(image, root);
            List<ImageFault> faults = new ArrayList<>();
            fetch(image, root, 1, faults);
            if (stored(image).isEmpty()) {
                throw faults.isEmpty()
                        ? new ImageFault("%s is not a runnable image.".formatted(image.familiar()))
                        : faults.getLast();
            }
        }
    }

    /// @param faults gets why platforms are missing; that of a layer comes last
    private void fetch(Reference image, Descriptor at, int depth, List<ImageFault> faults) throws IOException {
        boolean listed = false;
        try {
            members.fetch(image, at);
            listed = true;
            ImageDocument document = store.document(at);
            if (document instanceof ImageDocument.Manifest manifest && !runs(manifest)) {
                return;
            }
            for (Descriptor part : document.parts()) {
                if (document instanceof ImageDocument.Manifest) {
                    members.fetch(image, part);
                } else if (depth < MAX_DEPTH) {
                    fetch(image, part, depth + 1, faults);
                }
            }
            signatures.copy(image, at.digest());
        } catch (ImageFault e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} of {1} is not copied", at.digest(), image, e);
            faults.add(listed ? faults.size() : 0, e);
        }
    }

    /// Protects what is here of an image from being removed, also if its tag is forgotten or moves.
    ///
    /// @return closing it makes the image an ordinary cached one again
    public Pin protect(Reference image) throws IOException {
        List<Digest> digests = new ArrayList<>(List.of(digest(image)));
        stored(image).forEach(blob -> digests.add(blob.digest()));
        Optional<Descriptor> root = store.described(image);
        if (root.isPresent()) {
            name(image, root.get());
        }
        return store.pin(digests);
    }

    /// Removes an image that is protected no more, unless a name leads to it.
    public void release(Reference image) throws IOException {
        Optional<Descriptor> root = store.described(image);
        if (root.isPresent()) {
            store.discard(root.get());
        }
    }

    /// Blobs that no name leads to would be collected after a restart.
    private void name(Reference image, Descriptor root) throws IOException {
        if (store.all().stream().noneMatch(named -> named.image().digest().equals(root.digest()))) {
            store.name(image, root, false);
        }
    }

    private static Digest digest(Reference image) {
        return image.digest().orElseThrow();
    }
}
