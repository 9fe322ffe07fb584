package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;
import org.junit.jupiter.api.function.Executable;

/// Objects for the tests of this package, written in YAML.
final class Samples {
    static final BodyReader BODIES = new BodyReader(new FileDocumentReader());
    static final Manifests MANIFESTS = new Manifests(new FileDocumentReader());

    private Samples() {}

    static JsonObject yaml(String text) {
        return BODIES.read("application/yaml", text.getBytes(UTF_8), FieldValidation.STRICT, _ -> {});
    }

    /// @param podSpec in YAML
    static JsonObject pod(String podSpec) {
        return Kind.POD.newObject("default", "web").with("spec", yaml(podSpec));
    }

    static JsonObject normalized(JsonObject object) {
        return ObjectRules.normalize(Kind.of(object).orElseThrow(), object, FieldValidation.STRICT, _ -> {});
    }

    static JsonObject stored(JsonObject object) {
        return ObjectRules.withDefaults(Kind.of(object).orElseThrow(), normalized(object));
    }

    static void assertRefused(int code, String part, Executable action) {
        StatusException refusal = assertThrows(StatusException.class, action);
        assertEquals(code, refusal.code(), refusal.getMessage());
        assertTrue(refusal.getMessage().contains(part), refusal.getMessage());
    }
}
