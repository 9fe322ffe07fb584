package network.mycelium.kubernetes.core.workload.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.workload.Workload;

/// The files of a volume of the type `configMap`, `secret`, `downwardAPI` or `projected`.
record ProjectedFiles(Compilation compilation, JsonObject volume, String path) {
    static final List<String> TYPES = List.of("configMap", "secret", "downwardAPI", "projected");

    private static final String REASON = "FailedMount";
    private static final long USUAL_MODE = 0644;

    /// By their paths, in the form of a native projection.
    Map<String, JsonObject> files() {
        Map<String, JsonObject> files = new TreeMap<>();
        String type = TYPES.stream().filter(volume::has).findFirst().orElseThrow();
        long mode = Workload.number(volume.child(type), "defaultMode", USUAL_MODE);
        List<JsonObject> sources = type.equals("projected") ? volume.children(type, "sources") : List.of(volume);
        for (int i = 0; i < sources.size(); i++) {
            JsonObject source = sources.get(i);
            if (source.has("configMap")) {
                addData(Kind.CONFIG_MAP, source.child("configMap"), mode, files);
            } else if (source.has("secret")) {
                addData(Kind.SECRET, source.child("secret"), mode, files);
            } else {
                String at = type.equals("projected") ? "%s.projected.sources[%d]".formatted(path, i) : path;
                addDownward(source.children("downwardAPI", "items"), at, mode, files);
            }
        }
        return files;
    }

    private void addData(Kind kind, JsonObject source, long mode, Map<String, JsonObject> files) {
        String name = source.text(source.has("secretName") ? "secretName" : "name");
        compilation.data(kind, name, source.isTrue("optional"), REASON).ifPresent(data -> {
            if (source.list("items").isEmpty()) {
                data.forEach((key, content) -> files.put(key, file(content, mode)));
            }
            for (JsonObject item : source.children("items")) {
                byte[] content = data.get(item.text("key"));
                if (content != null) {
                    files.put(relative(item.text("path")), file(content, Workload.number(item, "mode", mode)));
                } else if (!source.isTrue("optional")) {
                    compilation
                            .findings()
                            .block(
                                    REASON,
                                    "%s \"%s\" has no key %s".formatted(kind.singular(), name, item.text("key")));
                }
            }
        });
    }

    private void addDownward(List<JsonObject> items, String at, long mode, Map<String, JsonObject> files) {
        for (int i = 0; i < items.size(); i++) {
            JsonObject item = items.get(i);
            String value = new DownwardValues(compilation)
                    .shared(item, JsonObject.EMPTY, "%s.downwardAPI.items[%d]".formatted(at, i));
            files.put(relative(item.text("path")), file(value.getBytes(UTF_8), Workload.number(item, "mode", mode)));
        }
    }

    /// Without empty and `.` segments.
    static String relative(String path) {
        return Stream.of(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/"));
    }

    /// Base64 bounds the size, which escapes in JSON would not.
    private static JsonObject file(byte[] content, long mode) {
        return object("base64", Base64.getEncoder().encodeToString(content), "mode", mode);
    }
}
