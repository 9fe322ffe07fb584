package network.mycelium.containers.provider.deploy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Rewrites the images of the init containers and sidecars in the fields of a document.
final class CompanionImages {
    private static final List<String> LISTS = List.of("initContainers", "sidecars");
    private static final String IMAGE = "image";

    private CompanionImages() {}

    /// Leaves invalid fields as they are, for the document's reader to refuse.
    static void replace(Map<String, Object> fields, UnaryOperator<String> images) {
        for (String name : LISTS) {
            if (fields.get(name) instanceof List<?> list) {
                fields.put(
                        name, list.stream().map(each -> replaced(each, images)).toList());
            }
        }
    }

    private static Object replaced(Object companion, UnaryOperator<String> images) {
        if (companion instanceof Map<?, ?> fields && fields.get(IMAGE) instanceof String image) {
            Map<Object, Object> changed = new LinkedHashMap<>(fields);
            changed.put(IMAGE, images.apply(image));
            return changed;
        }
        return companion;
    }

    /// An image that has the name of a deployed one keeps its digest, so that the same file changes nothing.
    static void keep(Map<String, Object> fields, Map<String, Object> deployed) {
        List<String> pinned = LISTS.stream()
                .flatMap(name -> deployed.get(name) instanceof List<?> list ? list.stream() : Stream.empty())
                .map(companion -> String.valueOf(((Map<?, ?>) companion).get(IMAGE)))
                .toList();
        replace(
                fields,
                image -> pinned.stream()
                        .filter(old -> ImagePinning.isSame(image, old))
                        .findFirst()
                        .orElse(image));
    }
}
