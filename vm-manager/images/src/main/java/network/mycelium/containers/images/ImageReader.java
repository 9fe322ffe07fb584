package network.mycelium.containers.images;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.images.document.ConfigDocument;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.document.PlatformChoice;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;

/// Follows an image's documents to the manifest of one platform, and checks it. Thread-safe.
record ImageReader(ImageStore store, Fetcher fetcher, ImagePlatforms platforms) {
    private static final int MAX_DEPTH = 3;

    /// @param wanted empty for this node's platform, or else that of any other node
    Image read(Reference reference, Descriptor root, Optional<Platform> wanted) throws IOException {
        Platform platform = wanted.isPresent() ? wanted.get() : platforms.readable(reference, root);
        Set<Digest> seen = new HashSet<>();
        Descriptor at = root;
        while (true) {
            if (!seen.add(at.digest()) || seen.size() > MAX_DEPTH) {
                throw new ImageFault(
                        "The index of %s leads to itself, or through too many others.".formatted(reference.familiar()));
            }
            fetcher.fetch(reference, at);
            switch (store.document(at)) {
                case ImageDocument.Index index -> at = PlatformChoice.of(index, platform);
                case ImageDocument.Manifest manifest -> {
                    return image(reference.pinned(root.digest()), at, manifest, platform);
                }
            }
        }
    }

    private Image image(Reference reference, Descriptor at, ImageDocument.Manifest manifest, Platform platform)
            throws IOException {
        fetcher.fetch(reference, manifest.config());
        for (Descriptor layer : manifest.layers()) {
            if (!MediaTypes.isLayer(layer.mediaType())) {
                throw new ImageFault("%s is not a runnable image: it has a part of type %s."
                        .formatted(reference.familiar(), layer.mediaType()));
            }
        }
        ConfigDocument config = store.config(manifest.config());
        if (!platform.runs(config.platform())) {
            throw new ImageFault(
                    "The image %s is for %s, not for %s.".formatted(reference.familiar(), config.platform(), platform));
        }
        if (config.layers().size() != manifest.layers().size()) {
            throw new ImageFault("The image %s has %d layers, but its configuration lists %d."
                    .formatted(
                            reference.familiar(),
                            manifest.layers().size(),
                            config.layers().size()));
        }
        return new Image(
                reference, at.digest(), config.platform(), config.config(), manifest.layers(), config.layers());
    }
}
