package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;

/// Compiles the mounts of a pod's containers into native volumes and projections.
final class PodVolumes {

    /// The annotation of a pod that names its hostPath volumes which all nodes share.
    private static final String UNPINNED = "volumes.mycelium.network/nopin";

    private final Compilation compilation;
    /// The native volumes of a StatefulSet's claim templates, by name.
    private final Map<String, JsonObject> templates = new TreeMap<>();

    private final List<JsonObject> subPaths = new ArrayList<>();

    PodVolumes(Compilation compilation) {
        this.compilation = compilation;
        for (JsonObject template : compilation.workload().spec().children("volumeClaimTemplates")) {
            templates.put(Metadata.name(template), Claims.ofTemplate(compilation, template));
        }
    }

    /// The source of each claim template's volume.
    Map<String, String> templateSources() {
        Map<String, String> sources = new TreeMap<>();
        templates.forEach((name, volume) -> sources.put(name, volume.text("source")));
        return sources;
    }

    /// The native field `volumes` of a container.
    List<JsonObject> of(Compilation.Container container) {
        List<JsonObject> volumes = new ArrayList<>();
        List<JsonObject> mounts = container.spec().children("volumeMounts");
        for (int i = 0; i < mounts.size(); i++) {
            JsonObject mount = mounts.get(i);
            volume(container, mount, "%s.volumeMounts[%d]".formatted(container.path(), i))
                    .map(volume -> volume.with("target", target(mount))
                            .with("readOnly", mount.isTrue("readOnly") || volume.isTrue("readOnly")))
                    .ifPresent(volumes::add);
        }
        return volumes;
    }

    private static String target(JsonObject mount) {
        return "/" + ProjectedFiles.relative(mount.text("mountPath"));
    }

    private static String subPath(JsonObject mount) {
        return ProjectedFiles.relative(mount.text("subPath"));
    }

    /// Empty for a projection.
    private Optional<JsonObject> volume(Compilation.Container container, JsonObject mount, String mountPath) {
        String name = mount.text("name");
        if (templates.containsKey(name)) {
            return Optional.of(narrowed(templates.get(name), container, mount));
        }
        List<JsonObject> declared = compilation.pod().children("volumes");
        int index = declared.stream().map(each -> each.text("name")).toList().indexOf(name);
        if (index < 0) {
            compilation.findings().refuse(mountPath + ".name", "no volume has this name");
            return Optional.empty();
        }
        JsonObject volume = declared.get(index);
        String path = compilation.path("volumes[%d]".formatted(index));
        if (ProjectedFiles.TYPES.stream().anyMatch(volume::has)) {
            project(container, mount, new ProjectedFiles(compilation, volume, path).files());
            return Optional.empty();
        }
        if (volume.has("hostPath")) {
            if (!subPath(mount).isEmpty()) {
                compilation
                        .findings()
                        .refuse(
                                mountPath + ".subPath",
                                "Mycelium mounts host paths whole. Add the subPath to the hostPath");
            }
            boolean pins = Stream.of(compilation
                            .workload()
                            .template()
                            .text("metadata", "annotations", UNPINNED)
                            .split(",", -1))
                    .noneMatch(each -> each.strip().equals(name));
            return Optional.of(
                    object("kind", "host", "source", volume.text("hostPath", "path"), "pin", pins ? null : false));
        }
        if (volume.has("persistentVolumeClaim")) {
            return Optional.of(narrowed(claimed(volume.child("persistentVolumeClaim"), path), container, mount));
        }
        if (!volume.without("name", "emptyDir").isEmpty()) {
            compilation.findings().refuse(path, "Mycelium does not support this type of volume");
        }
        boolean isInMemory = volume.text("emptyDir", "medium").equals("Memory");
        return Optional.of(narrowed(
                object("kind", "memory", "source", name, "onDisk", isInMemory ? null : true), container, mount));
    }

    private JsonObject narrowed(JsonObject volume, Compilation.Container container, JsonObject mount) {
        if (!subPath(mount).isEmpty()) {
            subPaths.add(object("target", target(mount), "path", subPath(mount))
                    .with("container", container.companion().isEmpty() ? null : container.companion()));
        }
        return volume;
    }

    private void project(Compilation.Container container, JsonObject mount, Map<String, JsonObject> files) {
        String entry = subPath(mount);
        if (!entry.isEmpty() && files.keySet().stream().noneMatch(file -> (file + "/").startsWith(entry + "/"))) {
            compilation
                    .findings()
                    .block("FailedMount", "the volume \"%s\" has no file %s".formatted(mount.text("name"), entry));
        }
        JsonObject place = object("target", target(mount), "entry", entry.isEmpty() ? null : entry);
        compilation.project(container, "files of " + mount.text("name"), place, files);
    }

    private JsonObject claimed(JsonObject reference, String path) {
        Kind kind = compilation.workload().kind();
        if (kind == Kind.STATEFUL_SET || kind == Kind.DAEMON_SET) {
            compilation
                    .findings()
                    .refuse(
                            path + ".persistentVolumeClaim",
                            "the pods of a %s cannot share a claim. Use %s"
                                    .formatted(
                                            kind.kindName(),
                                            kind == Kind.STATEFUL_SET ? "volumeClaimTemplates" : "a hostPath"));
        }
        return Claims.ofClaim(compilation, reference.text("claimName")).with("readOnly", reference.isTrue("readOnly"));
    }

    /// The native field `setup.subPaths`, once the volumes of all containers are compiled.
    List<JsonObject> subPaths() {
        return subPaths;
    }
}
