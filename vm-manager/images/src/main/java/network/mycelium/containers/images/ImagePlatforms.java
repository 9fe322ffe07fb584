package network.mycelium.containers.images;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.document.PlatformChoice;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;

/// Finds out which nodes can run an image. Thread-safe.
record ImagePlatforms(ImageStore store, Fetcher fetcher) {
    private static final int MAX_DEPTH = 3;
    /// Those that nodes may have, this node's first.
    private static final List<Platform> KNOWN = Stream.concat(
                    Stream.of(Platform.here()),
                    Stream.of("amd64", "arm64", "riscv64").map(Platform::of))
            .distinct()
            .toList();

    /// The platforms of nodes that an image has, this node's first. It trusts what an index lists. Only an import
    /// counts no more than its files had, because `docker save` keeps the index of all platforms.
    List<Platform> of(Reference reference, Descriptor root) throws IOException {
        boolean isImport = store.all().stream()
                .anyMatch(named -> named.kept() && named.image().digest().equals(root.digest()));
        return of(reference, root, isImport);
    }

    private List<Platform> of(Reference reference, Descriptor root, boolean isImport) throws IOException {
        List<Platform> found = new ArrayList<>();
        for (Platform platform : KNOWN) {
            if (has(reference, root, platform, isImport, 1)) {
                found.add(platform);
            }
        }
        return found;
    }

    /// The platform by which this node reads an image that it may not be able to run.
    Platform readable(Reference reference, Descriptor root) throws IOException {
        return of(reference, root).stream().findFirst().orElse(Platform.here());
    }

    /// As [#readable], for an import that has no name yet.
    Platform readableImport(Reference reference, Descriptor root) throws IOException {
        return of(reference, root, true).stream().findFirst().orElse(Platform.here());
    }

    private boolean has(Reference reference, Descriptor at, Platform platform, boolean isImport, int depth)
            throws IOException {
        if (depth > MAX_DEPTH) {
            return false;
        }
        fetcher.fetch(reference, at);
        return switch (store.document(at)) {
            case ImageDocument.Index index -> {
                Descriptor chosen = PlatformChoice.find(index, platform).orElse(null);
                if (chosen == null || (isImport && store.blob(chosen.digest()).isEmpty())) {
                    yield false;
                }
                yield chosen.platform().isPresent() || has(reference, chosen, platform, isImport, depth + 1);
            }
            case ImageDocument.Manifest manifest -> {
                if (!ImageCopies.runs(manifest)) {
                    yield false;
                }
                fetcher.fetch(reference, manifest.config());
                yield platform.runs(store.config(manifest.config()).platform());
            }
        };
    }
}
