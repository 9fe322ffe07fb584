package network.mycelium.containers.images.fetch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.containers.images.model.DeniedException;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.ImageSource;
import network.mycelium.containers.images.model.OperatorTag;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;

/// Decides which image a tag means: an import on an operator's node, else what the registry says. If the registry
/// gives no answer, the last answer that this node or an operator's node has stands in, with a warning. What other
/// members call by that tag never counts. Thread-safe.
public final class TagResolver {
    /// @param warning why it may be the wrong image
    /// @param isSuspect whether this node has evidence for the warning, and not only a lack of
    /// answers from operators
    public record Resolution(Descriptor image, Optional<String> warning, boolean isSuspect) {
        public Resolution(Descriptor image, Optional<String> warning) {
            this(image, warning, warning.isPresent());
        }
    }

    private final ImageStore store;
    private final List<ImageSource> members;
    private final Fetcher fetcher;
    private final Origin registry;

    public TagResolver(ImageStore store, List<ImageSource> members, Fetcher fetcher, Origin registry) {
        this.store = store;
        this.members = members;
        this.fetcher = fetcher;
        this.registry = registry;
    }

    /// @throws ImageFault if the tag is unknown, or operators have imported different images under it
    public Resolution resolve(Reference tag) throws IOException {
        List<OperatorTag> known = new ArrayList<>();
        for (ImageSource source : members) {
            known.addAll(source.ofOperators(tag));
        }
        Optional<Descriptor> imported = imported(tag, known);
        if (imported.isPresent()) {
            return new Resolution(imported.get(), Optional.empty());
        }
        Optional<Descriptor> current;
        try {
            current = fetcher.find(tag, registry);
        } catch (IOException e) {
            if (DeniedException.isIn(e)) {
                throw unknown(tag, "%s cannot be used: %s".formatted(tag.registry(), ImageFault.reason(e)));
            }
            return lastKnown(tag, known, e);
        }
        return ofRegistry(tag, current.orElseThrow(() -> unknown(tag, "%s has no such tag".formatted(tag.registry()))));
    }

    /// An unreachable operator may have imported another image under the tag.
    private Resolution ofRegistry(Reference tag, Descriptor image) throws IOException {
        List<String> absent = members.stream()
                .flatMap(source -> source.unreachableOperators().stream())
                .toList();
        if (absent.isEmpty()) {
            return new Resolution(image, Optional.empty());
        }
        Optional<Descriptor> before =
                store.described(tag).filter(old -> !old.digest().equals(image.digest()));
        String warning =
                "%s is the registry's image %s%s. An import on an unreachable operator's node (%s) was not considered."
                        .formatted(
                                tag.familiar(),
                                image.digest(),
                                before.map(old -> ", and was " + old.digest() + " before")
                                        .orElse(""),
                                String.join(", ", absent));
        return new Resolution(image, Optional.of(warning), before.isPresent());
    }

    /// The image that operators have imported under a tag.
    static Optional<Descriptor> imported(Reference tag, List<OperatorTag> known) throws ImageFault {
        List<OperatorTag> imports = known.stream().filter(OperatorTag::imported).toList();
        if (imports.stream().map(one -> one.image().digest()).distinct().count() > 1) {
            throw new ImageFault(("Operators have imported different images as %s: %s."
                            + " Add the digest to the name, or run `container forget` where the old one is.")
                    .formatted(
                            tag.familiar(),
                            imports.stream()
                                    .map(one -> one.image().digest() + " on " + one.operator())
                                    .collect(Collectors.joining(", "))));
        }
        return imports.stream().map(OperatorTag::image).findFirst();
    }

    private Resolution lastKnown(Reference tag, List<OperatorTag> known, IOException failure) throws IOException {
        String cause = "%s is unavailable: %s".formatted(tag.registry(), ImageFault.reason(failure));
        Descriptor image = store.described(tag)
                .or(() -> known.stream().map(OperatorTag::image).findFirst())
                .orElseThrow(() -> unknown(tag, cause));
        return new Resolution(
                image,
                Optional.of("The registry %s. The last known image of %s is %s, which may be outdated."
                        .formatted(cause, tag.familiar(), image.digest())));
    }

    private static ImageFault unknown(Reference tag, String cause) {
        return new ImageFault(("The image %s cannot be found. The registry %s. No reachable operator has imported it;"
                        + " an image on another member is named by its digest, as NAME@sha256:DIGEST.")
                .formatted(tag.familiar(), cause));
    }
}
