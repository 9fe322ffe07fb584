package network.mycelium.kubernetes.provider.schema;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.testkit.kubernetes.KubernetesClient.Reply;

/// Reduces responses to what two servers have to agree on.
final class Responses {
    private static final Set<String> VOLATILE = Set.of("resourceVersion", "creationTimestamp", "time");

    /// An annotation with which Kubernetes remembers a field of an earlier version of DaemonSet, and its owner.
    private static final Pattern LEGACY = Pattern.compile(
            "\"annotations\":\\{\"deprecated.daemonset[^}]*},|\"f:metadata\":\\{\"f:annotations\":\\{\".\":\\{},\"f:deprecated.daemonset[^}]*}}},");

    private Responses() {}

    static JsonObject comparable(Reply reply) {
        JsonObject body = JsonObject.parse(reply.body());
        if (reply.code() < 300) {
            return JsonObject.object("code", reply.code(), "object", comparable(body));
        }
        // The messages of other errors quote the types of Go.
        boolean worded = reply.code() == 409 || body.text("message").contains("strict decoding") && reply.code() == 400;
        List<String> causes = body.children("details", "causes").stream()
                .filter(cause -> cause.has("field"))
                .map(Responses::cause)
                .distinct()
                .sorted()
                .toList();
        return JsonObject.object(
                "code",
                reply.code(),
                "reason",
                body.text("reason"),
                "causes",
                causes,
                "message",
                worded ? body.text("message") : "");
    }

    /// Without a value that is a structure, and without the lines of a difference.
    private static String cause(JsonObject cause) {
        String message = cause.text("message").lines().findFirst().orElse("");
        return cause.text("reason") + " " + cause.text("field") + " "
                + (cause.text("field").equals("patch")
                        ? ""
                        : message.replaceFirst("value: [{\\[].*[}\\]](: |$)", "value: "));
    }

    static JsonObject comparable(JsonObject object) {
        String uid = Metadata.uid(object);
        JsonObject anonymous =
                JsonObject.parse(LEGACY.matcher(object.toString().replace(uid.isEmpty() ? "UID" : uid, "UID"))
                        .replaceAll(""));
        // The order of the entries depends on the second in which each was written.
        List<JsonObject> managers = anonymous.children("metadata", "managedFields").stream()
                .sorted(Comparator.comparing(
                        entry -> entry.text("manager") + entry.text("operation") + entry.text("subresource")))
                .toList();
        return (JsonObject) stable(Metadata.with(anonymous, "managedFields", managers));
    }

    /// Without nulls, which Mycelium omits, and without times and versions.
    private static Object stable(Object value) {
        if (value instanceof JsonObject object) {
            Map<String, Object> fields = new HashMap<>();
            object.forEach((name, inner) -> {
                if (inner != null && !VOLATILE.contains(name)) {
                    fields.put(name, stable(inner));
                }
            });
            return JsonObject.from(fields);
        }
        return value instanceof List<?> list
                ? list.stream().map(Responses::stable).toList()
                : value;
    }

    /// One line for each path at which the values differ.
    static Stream<String> differences(String path, Object genuine, Object ours) {
        if (genuine instanceof JsonObject one && ours instanceof JsonObject other) {
            Set<String> names = new TreeSet<>(one.keySet());
            names.addAll(other.keySet());
            return names.stream().flatMap(name -> differences(path + "." + name, one.get(name), other.get(name)));
        }
        if (genuine instanceof List<?> one && ours instanceof List<?> other && one.size() == other.size()) {
            return IntStream.range(0, one.size())
                    .boxed()
                    .flatMap(i -> differences(path + "[" + i + "]", one.get(i), other.get(i)));
        }
        return Objects.equals(genuine, ours)
                ? Stream.of()
                : Stream.of("%s:\n    genuine %s\n    ours    %s".formatted(path, genuine, ours));
    }
}
