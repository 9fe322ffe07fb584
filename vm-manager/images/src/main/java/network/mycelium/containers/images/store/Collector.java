package network.mycelium.containers.images.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;

/// Removes what no name leads to, and in need what can be had again. Threading: one collection at a time.
final class Collector {
    private static final System.Logger LOG = System.getLogger(Collector.class.getName());
    /// A client pushes an image's blobs first and its name last.
    private static final Duration GRACE = Duration.ofHours(1);
    /// Index, manifest, and one more for those that nest them.
    private static final int MAX_DEPTH = 3;

    private final Blobs blobs;
    private final ImageNameFiles names;
    private final Layers layers;
    private final Pins pins;

    Collector(Blobs blobs, ImageNameFiles names, Layers layers, Pins pins) {
        this.blobs = blobs;
        this.names = names;
        this.layers = layers;
        this.pins = pins;
    }

    /// @return how many bytes that gave
    synchronized long collect() throws IOException {
        blobs.giveUp();
        Set<String> subjects =
                blobs.sizes().keySet().stream().map(Referrers::tag).collect(Collectors.toSet());
        for (Named named : names.all()) {
            if (Referrers.isName(named.reference())
                    && !subjects.contains(named.reference().tag())) {
                names.remove(named.reference());
            }
        }
        return removeUnnamed(Instant.now().minus(GRACE));
    }

    /// Gives up garbage, then unpacked layers, then images that others have too; those first that were not used for
    /// longest.
    synchronized void reclaim(long bytes) throws IOException {
        long freed = collect();
        List<Layer> unpacked = layers.all().stream()
                .filter(layer -> !pins.has(layer.digest()))
                .sorted(Comparator.comparing(Layer::used))
                .toList();
        for (Layer layer : unpacked) {
            if (freed >= bytes) {
                return;
            }
            layers.remove(layer);
            freed += layer.bytes();
        }
        List<Named> copies = names.all().stream()
                .filter(named -> !named.kept() && !pins.has(named.image().digest()))
                .sorted(Comparator.comparing(Named::used))
                .toList();
        for (Named named : copies) {
            if (freed >= bytes) {
                return;
            }
            LOG.log(System.Logger.Level.INFO, "Removing the image {0} to free disk space", named.reference());
            freed += remove(named);
        }
    }

    /// @return false if there is no such name
    synchronized boolean remove(Reference reference) throws IOException {
        Optional<Named> named = names.find(reference);
        if (named.isPresent()) {
            remove(named.get());
        }
        return named.isPresent();
    }

    private long remove(Named named) throws IOException {
        names.remove(named.reference());
        return discard(named.image());
    }

    /// Removes what this image alone leads to. What is being pushed or fetched just now has no name yet, and stays.
    synchronized long discard(Descriptor image) throws IOException {
        Set<Digest> own = new HashSet<>();
        mark(image, own, 0);
        own.removeAll(reached());
        long freed = 0;
        for (Digest digest : own) {
            freed += remove(digest);
        }
        return freed;
    }

    /// @return how many bytes that gave: none if it is used, or not here
    private long remove(Digest digest) throws IOException {
        Long size = blobs.sizes().get(digest);
        if (size == null || pins.has(digest)) {
            return 0;
        }
        blobs.remove(digest);
        return size;
    }

    synchronized boolean removeUnused(Digest blob) throws IOException {
        if (!reached().contains(blob)) {
            remove(blob);
        }
        return blobs.find(blob).isEmpty();
    }

    private Set<Digest> reached() throws IOException {
        Set<Digest> reached = new HashSet<>();
        for (Named named : names.all()) {
            mark(named.image(), reached, 0);
        }
        return reached;
    }

    private long removeUnnamed(Instant before) throws IOException {
        Set<Digest> reached = reached();
        long freed = 0;
        for (Digest digest : blobs.sizes().keySet()) {
            if (!reached.contains(digest) && blobs.since(digest).isBefore(before)) {
                freed += remove(digest);
            }
        }
        return freed;
    }

    private void mark(Descriptor blob, Set<Digest> reached, int depth) throws IOException {
        Optional<Path> file = blobs.find(blob.digest());
        if (!reached.add(blob.digest()) || file.isEmpty() || depth >= MAX_DEPTH) {
            return;
        }
        if (MediaTypes.DOCUMENTS.contains(blob.mediaType()) && Files.size(file.get()) <= DocumentReader.MAX_DOCUMENT) {
            try {
                for (Descriptor part : DocumentReader.read(Files.readAllBytes(file.get()), blob.mediaType())
                        .parts()) {
                    mark(part, reached, depth + 1);
                }
            } catch (ImageFault e) {
                LOG.log(System.Logger.Level.DEBUG, "{0} leads nowhere", blob.digest(), e);
            }
        }
    }
}
