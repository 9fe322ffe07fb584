package network.mycelium.kubernetes.core.workload.compile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.containers.ContainerSecrets;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// What the parts of the compiler share while they compile one workload.
///
/// @param hash of the pod template
/// @param signed the document that is in effect for this object; empty if there is none
/// @param projections and `values` collect the secrets of its containers
record Compilation(
        Workload workload,
        String hash,
        ObjectView view,
        JsonObject signed,
        Findings findings,
        List<JsonObject> projections,
        Map<String, String> values) {
    /// A container and its path.
    ///
    /// @param companion its native name; empty for the main container
    record Container(JsonObject spec, String path, String companion) {}

    Compilation(Workload workload, ObjectView view, JsonObject signed) {
        this(workload, workload.templateHash(), view, signed, new Findings(), new ArrayList<>(), new TreeMap<>());
    }

    JsonObject pod() {
        return workload.pod();
    }

    String path(String field) {
        return workload.podPath() + "." + field;
    }

    /// Refuses a number above a native limit, whose own error would name the native field.
    ///
    /// @param path of `object`
    void limit(JsonObject object, String path, String field, long most) {
        if (object.number(field) > most) {
            findings.refuse(path + "." + field, "Mycelium supports at most " + most);
        }
    }

    /// The init containers, then the containers.
    List<Container> containers() {
        List<Container> all = new ArrayList<>();
        for (String field : List.of("initContainers", "containers")) {
            List<JsonObject> specs = pod().children(field);
            for (int i = 0; i < specs.size(); i++) {
                boolean isMain = i == 0 && field.equals("containers");
                all.add(new Container(
                        specs.get(i),
                        path("%s[%d]".formatted(field, i)),
                        isMain ? "" : specs.get(i).text("name")));
            }
        }
        return all;
    }

    Optional<JsonObject> find(Kind kind, String name) {
        return view.get(new ObjectKey(kind, workload.key().namespace(), name));
    }

    /// The entries of a ConfigMap or a Secret; empty if it is missing, which blocks the pod unless it is optional.
    ///
    /// @param reason of the obstacle
    Optional<Map<String, byte[]>> data(Kind kind, String name, boolean optional, String reason) {
        Optional<JsonObject> source = find(kind, name);
        if (source.isEmpty() && !optional) {
            findings.block(reason, "%s \"%s\" not found".formatted(kind.singular(), name));
        }
        return source.map(object -> {
            Map<String, byte[]> data = new TreeMap<>();
            object.pairs(kind == Kind.SECRET ? "data" : "binaryData")
                    .forEach(
                            (key, text) -> data.put(key, Base64.getMimeDecoder().decode(text)));
            if (kind == Kind.CONFIG_MAP) {
                object.pairs("data").forEach((key, text) -> data.put(key, text.getBytes(UTF_8)));
            }
            return data;
        });
    }

    /// Gives a container variables or files. Each template has its own secrets, so no new pod starts with old content.
    ///
    /// @param purpose the same for projections that share their content
    /// @param place the fields `target` and `entry`
    void project(Container container, String purpose, JsonObject place, Map<String, ?> entries) {
        String name = NativeNames.value(
                NativeNames.instance(workload.key()), hash + Metadata.uid(workload.object()) + purpose);
        String content = JsonObject.from(entries).toString();
        if (content.getBytes(UTF_8).length > ContainerSecrets.MAX_BYTES) {
            findings.block("FailedMount", "the %s exceed %d bytes".formatted(purpose, ContainerSecrets.MAX_BYTES));
        }
        values.put(name, content);
        projections.add(place.with("secret", name)
                .with("container", container.companion().isEmpty() ? null : container.companion()));
    }
}
