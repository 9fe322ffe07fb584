package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.patch.MergePatch;
import org.junit.jupiter.api.function.Executable;

/// Objects for tests, written in YAML.
public final class Samples {
    static final BodyReader BODIES = new BodyReader(new FileDocumentReader());
    static final Manifests MANIFESTS = new Manifests(new FileDocumentReader());

    private Samples() {}

    public static JsonObject yaml(String text) {
        return BODIES.read("application/yaml", text.getBytes(UTF_8), FieldValidation.STRICT, _ -> {});
    }

    /// @param podSpec in YAML
    static JsonObject pod(String podSpec) {
        return Kind.POD.newObject("default", "web").with("spec", yaml(podSpec));
    }

    /// @param fields in YAML's flow style, without the braces
    public static JsonObject fields(String fields) {
        return yaml("fields: {" + fields + "}").child("fields");
    }

    /// Any value in YAML's flow style.
    public static Object value(String text) {
        return yaml("value: " + text).get("value");
    }

    /// @param changes [#fields], as a merge patch
    public static JsonObject changed(JsonObject object, String changes) {
        return MergePatch.apply(object, fields(changes));
    }

    /// The value at a path such as `spec.containers.0.name`; null if there is none.
    public static Object at(JsonObject object, String path) {
        Object value = object;
        for (String step : path.split("\\.", -1)) {
            value = switch (value) {
                case List<?> items -> items.get(Integer.parseInt(step));
                case JsonObject inner -> inner.get(step);
                case null, default -> null;
            };
        }
        return value;
    }

    /// A valid object with the name `web`, and only the fields that its kind requires.
    public static JsonObject minimal(Kind kind) {
        String pod = "containers: [{name: a, image: a}]";
        String job = "template: {spec: {restartPolicy: Never, %s}}".formatted(pod);
        return changed(
                kind.newObject("default", "web"),
                switch (kind) {
                    case POD -> "spec: {%s}".formatted(pod);
                    case DEPLOYMENT, STATEFUL_SET, DAEMON_SET ->
                        "spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {%s}}}"
                                .formatted(pod);
                    case JOB -> "spec: {%s}".formatted(job);
                    case CRON_JOB -> "spec: {schedule: '@daily', jobTemplate: {spec: {%s}}}".formatted(job);
                    case SERVICE -> "spec: {selector: {app: web}, ports: [{port: 80}]}";
                    case INGRESS -> "spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}";
                    case PERSISTENT_VOLUME_CLAIM ->
                        "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}";
                    case ROLE_BINDING -> "roleRef: {kind: Role, name: a}";
                    default -> "";
                });
    }

    /// A [#minimal] object with further fields in its `spec`.
    public static JsonObject withSpec(Kind kind, String spec) {
        return changed(minimal(kind), "spec: {" + spec + "}");
    }

    /// The container `a` with further fields.
    public static JsonObject container(String fields) {
        return changed(fields("name: a, image: a"), fields);
    }

    /// As the server has it when it validates a creation.
    static JsonObject created(JsonObject object) {
        return ObjectRules.withGenerated(
                Kind.of(object).orElseThrow(), Metadata.with(stored(object), "uid", "1"), Optional.empty());
    }

    /// The reasons and paths of the errors of a creation, such as `Required spec.ports`, joined by `; `.
    ///
    /// @param parent is left out of the paths
    static String errors(JsonObject object, String parent) {
        return summary(ObjectRules.validate(Kind.of(object).orElseThrow(), created(object), Optional.empty()))
                .replace(" " + parent, " ");
    }

    static String summary(List<FieldError> errors) {
        return errors.stream()
                .map(error -> error.reason().substring("FieldValue".length()) + " " + error.field())
                .distinct()
                .sorted()
                .collect(Collectors.joining("; "));
    }

    static JsonObject normalized(JsonObject object) {
        return ObjectRules.normalize(Kind.of(object).orElseThrow(), object, FieldValidation.STRICT, _ -> {});
    }

    public static JsonObject stored(JsonObject object) {
        return ObjectRules.withDefaults(Kind.of(object).orElseThrow(), normalized(object));
    }

    public static void assertRefused(int code, String part, Executable action) {
        StatusException refusal = assertThrows(StatusException.class, action);
        assertEquals(code, refusal.code(), refusal.getMessage());
        assertTrue(refusal.getMessage().contains(part), refusal.getMessage());
    }
}
