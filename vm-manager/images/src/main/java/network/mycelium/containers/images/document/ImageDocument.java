package network.mycelium.containers.images.document;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.containers.images.model.Descriptor;

/// What an image begins with.
public sealed interface ImageDocument {
    String mediaType();

    /// What it is if it is no image, else empty.
    String artifactType();

    /// The image that it refers to, as a signature does.
    Optional<Descriptor> subject();

    Map<String, String> annotations();

    /// All blobs that it names.
    List<Descriptor> parts();

    /// One image for each platform.
    record Index(
            String mediaType,
            String artifactType,
            List<Descriptor> manifests,
            Optional<Descriptor> subject,
            Map<String, String> annotations)
            implements ImageDocument {
        public Index {
            manifests = List.copyOf(manifests);
            annotations = Map.copyOf(annotations);
        }

        @Override
        public List<Descriptor> parts() {
            return manifests;
        }
    }

    /// An image for one platform, or something else that is kept as one.
    ///
    /// @param layers lowest first
    record Manifest(
            String mediaType,
            String artifactType,
            Descriptor config,
            List<Descriptor> layers,
            Optional<Descriptor> subject,
            Map<String, String> annotations)
            implements ImageDocument {
        public Manifest {
            layers = List.copyOf(layers);
            annotations = Map.copyOf(annotations);
        }

        @Override
        public List<Descriptor> parts() {
            return Stream.concat(Stream.of(config), layers.stream()).toList();
        }
    }
}
