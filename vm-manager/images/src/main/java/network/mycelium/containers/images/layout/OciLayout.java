package network.mycelium.containers.images.layout;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.fetch.Origin;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;

/// A directory in the OCI image layout. Thread-safe.
final class OciLayout implements Origin {
    private static final String INDEX = "index.json";
    /// By which the images of a layout are told apart; tools write a tag or a whole name.
    private static final List<String> NAMES = List.of("io.containerd.image.name", "org.opencontainers.image.ref.name");

    private final Inside folder;
    private final String name;

    /// @param name for messages
    OciLayout(Path folder, String name) throws IOException {
        this.folder = new Inside(folder);
        this.name = name;
    }

    static boolean is(Path folder) {
        return Files.isRegularFile(folder.resolve(INDEX));
    }

    @Override
    public Optional<Found> find(Reference reference) throws IOException {
        byte[] json = folder.read(INDEX, DocumentReader.MAX_DOCUMENT);
        if (!(DocumentReader.read(json, "") instanceof ImageDocument.Index index)) {
            throw new ImageFault("%s has no list of images in %s.".formatted(name, INDEX));
        }
        List<Descriptor> images = index.manifests();
        if (images.size() == 1) {
            return Optional.of(new Found(images.getFirst(), Optional.empty()));
        }
        Set<String> wanted = Set.of(reference.tag(), reference.toString(), reference.familiar());
        List<Descriptor> fitting = images.stream()
                .filter(image -> names(image).anyMatch(wanted::contains))
                .toList();
        if (fitting.size() == 1) {
            return Optional.of(new Found(fitting.getFirst(), Optional.empty()));
        }
        if (!images.isEmpty()
                && images.stream().allMatch(image -> names(image).findAny().isEmpty())) {
            // One image for several platforms, without an index of its own.
            return Optional.of(
                    new Found(new Descriptor(MediaTypes.INDEX, Digest.of(json), json.length), Optional.of(json)));
        }
        throw new ImageFault("%s has %d images, so name one of them: %s."
                .formatted(
                        name,
                        images.size(),
                        images.stream().flatMap(OciLayout::names).limit(20).collect(Collectors.joining(", "))));
    }

    private static Stream<String> names(Descriptor image) {
        return NAMES.stream().map(image.annotations()::get).filter(value -> value != null);
    }

    @Override
    public Optional<InputStream> open(Reference reference, Descriptor blob, long offset) throws IOException {
        Optional<Path> file = folder.file(
                "blobs/" + blob.digest().algorithmName() + "/" + blob.digest().hex());
        if (file.isEmpty()) {
            return Optional.empty();
        }
        InputStream in = Files.newInputStream(file.get());
        in.skipNBytes(offset);
        return Optional.of(in);
    }

    @Override
    public String toString() {
        return name;
    }
}
