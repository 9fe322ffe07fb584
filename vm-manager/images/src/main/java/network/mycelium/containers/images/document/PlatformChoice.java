package network.mycelium.containers.images.document;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Platform;

/// Which of an index's images runs on a platform.
public final class PlatformChoice {
    /// By it builders mark what tells how an image was built, and is none.
    private static final String KIND = "vnd.docker.reference.type";

    private PlatformChoice() {}

    /// The one that was made for the platform most closely.
    ///
    /// @throws ImageFault if there is none, naming those that there are
    public static Descriptor of(ImageDocument.Index index, Platform platform) throws ImageFault {
        return find(index, platform)
                .orElseThrow(() -> new ImageFault(
                        "The image has nothing for %s, only for %s.".formatted(platform, others(index))));
    }

    /// As [#of]; empty if there is none.
    public static Optional<Descriptor> find(ImageDocument.Index index, Platform platform) {
        return index.manifests().stream()
                .filter(image -> !image.annotations().containsKey(KIND))
                .filter(image -> image.platform()
                        .map(platform::runs)
                        .orElse(index.manifests().size() == 1))
                .max(Comparator.comparing(image ->
                        image.platform().map(found -> rank(found, platform)).orElse("")));
    }

    /// The same variant first. Where this machine's is not known, what does without any, else the newest that it has.
    private static String rank(Platform found, Platform wanted) {
        return found.variant().equals(wanted.variant()) ? "~" : found.variant();
    }

    private static String others(ImageDocument.Index index) {
        String others = index.manifests().stream()
                .flatMap(image -> image.platform().stream())
                .map(Platform::toString)
                .filter(name -> !name.startsWith("unknown"))
                .distinct()
                .limit(20)
                .collect(Collectors.joining(", "));
        return others.isEmpty() ? "platforms that it does not name" : others;
    }
}
