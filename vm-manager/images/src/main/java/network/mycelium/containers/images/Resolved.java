package network.mycelium.containers.images;

import java.util.Optional;

/// The image that a name means now.
///
/// @param warning present if the registry gave no answer, so that the image may be outdated
public record Resolved(Image image, Optional<String> warning) {}
