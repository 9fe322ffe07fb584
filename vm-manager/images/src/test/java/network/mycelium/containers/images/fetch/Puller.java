package network.mycelium.containers.images.fetch;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.images.Images;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageSource;
import network.mycelium.containers.images.model.OperatorTag;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.unpack.UnpackRules;

/// A process of its own that fetches and unpacks an image from another store, to be killed at any moment.
public final class Puller {
    private Puller() {}

    /// @param words where from, where to, the image
    public static void main(String... words) throws Exception {
        Path from = Path.of(words[0]);
        try (var images = new Images(Path.of(words[1]), 1L << 30, new Source(from, Reference.parse(words[2])));
                Unpacked unpacked = images.unpack(images.find(Reference.parse(words[2]), Platform.here()))) {
            Files.writeString(from.resolveSibling("done"), unpacked.layers().toString());
        }
    }

    /// Another store's files, read without opening that store.
    private record Source(Path home, Descriptor image) implements ImageSource {
        private Source(Path home, Reference name) throws IOException {
            this(
                    home,
                    new ImageStore(home, 1L << 30, UnpackRules.USUAL)
                            .described(name)
                            .orElseThrow());
        }

        @Override
        public Optional<InputStream> open(Digest digest, long offset) throws IOException {
            InputStream in = Files.newInputStream(home.resolve("blobs").resolve(digest.hex()));
            in.skipNBytes(offset);
            return Optional.of(in);
        }

        @Override
        public List<OperatorTag> ofOperators(Reference tag) {
            return List.of(new OperatorTag("source", image, true));
        }

        @Override
        public Optional<Descriptor> find(Reference reference) {
            return Optional.of(image);
        }
    }
}
