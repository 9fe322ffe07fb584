package network.mycelium.containers.images;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageConfig;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;

/// An image for one platform, whose documents are here and verified. Its layers may not be yet.
///
/// @param reference by which it was found, pinned to what it meant then: the same everywhere and for ever
/// @param manifest what the digest of the reference led to for the platform
/// @param layers lowest first
/// @param contents the digest of each layer when it is not packed
public record Image(
        Reference reference,
        Digest manifest,
        Platform platform,
        ImageConfig config,
        List<Descriptor> layers,
        List<Digest> contents) {
    /// What may be signed of it.
    List<Digest> documents() {
        return Stream.of(manifest, reference.digest().orElse(manifest))
                .distinct()
                .toList();
    }

    List<Digest> parts() {
        return Stream.of(
                        Stream.of(reference.digest().orElse(manifest), manifest),
                        layers.stream().map(Descriptor::digest),
                        contents.stream(),
                        stacks().stream())
                .flatMap(part -> part)
                .toList();
    }

    /// For each layer, a digest of it and all below it.
    List<Digest> stacks() {
        List<Digest> stacks = new ArrayList<>();
        for (Digest content : contents) {
            String below = stacks.isEmpty() ? "" : stacks.getLast().toString();
            stacks.add(Digest.of((below + " " + content).getBytes(StandardCharsets.UTF_8)));
        }
        return stacks;
    }
}
