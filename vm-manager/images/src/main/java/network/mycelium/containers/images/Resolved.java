package network.mycelium.containers.images;

import java.util.Optional;

/// The image that a name means now.
///
/// @param warning present if the registry or an operator gave no answer, so that it may be the wrong image
/// @param isSuspect whether this node has evidence for the warning, and not only a lack of answers from operators
public record Resolved(Image image, Optional<String> warning, boolean isSuspect) {}
