package network.mycelium.kubernetes.core.schema.type;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.Kind;

/// The types of Kubernetes 1.34, loaded at their first use.
public final class Schemas {
    private static final Map<String, Struct> STRUCTS = SchemaParser.parse(
            Stream.of("meta-types.txt", "pod-types.txt", "core-types.txt", "workload-types.txt", "other-types.txt")
                    .flatMap(Schemas::lines)
                    .toList());

    private Schemas() {}

    private static Stream<String> lines(String resource) {
        try (InputStream in = Schemas.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), UTF_8).lines();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Struct of(Kind kind) {
        return STRUCTS.get(kind.kindName());
    }

    /// The type of a request body: a [Kind], `Scale`, `DeleteOptions` or `SelfSubjectAccessReview`.
    public static Optional<Struct> ofBody(String kindName) {
        return Optional.ofNullable(STRUCTS.get(kindName))
                .filter(struct ->
                        struct.field("kind") != null && struct.field("kind").number() == 0);
    }
}
