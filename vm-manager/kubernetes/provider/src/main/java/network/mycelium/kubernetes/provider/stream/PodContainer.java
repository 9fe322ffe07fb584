package network.mycelium.kubernetes.provider.stream;

import java.util.List;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.StatusException;

/// The container of a pod that a request names.
record PodContainer(JsonObject pod, JsonObject spec) {
    /// @param name empty for the only container
    static PodContainer of(JsonObject pod, String name) {
        List<JsonObject> main = pod.children("spec", "containers");
        if (name.isEmpty() && main.size() != 1) {
            throw StatusException.badRequest("a container name must be specified for pod %s, choose one of: [%s]"
                    .formatted(
                            Metadata.name(pod),
                            String.join(
                                    " ",
                                    main.stream().map(each -> each.text("name")).toList())));
        }
        return Stream.concat(main.stream(), pod.children("spec", "initContainers").stream())
                .filter(each -> name.isEmpty() || each.text("name").equals(name))
                .findFirst()
                .map(spec -> new PodContainer(pod, spec))
                .orElseThrow(() -> StatusException.badRequest(
                        "container %s is not valid for pod %s".formatted(name, Metadata.name(pod))));
    }

    static PodContainer first(JsonObject pod) {
        return new PodContainer(pod, pod.children("spec", "containers").getFirst());
    }

    boolean hasEnded() {
        return List.of("Succeeded", "Failed").contains(pod.text("status", "phase"));
    }

    String name() {
        return spec.text("name");
    }

    JsonObject status() {
        return Stream.of("containerStatuses", "initContainerStatuses")
                .flatMap(field -> pod.children("status", field).stream())
                .filter(status -> status.text("name").equals(name()))
                .findFirst()
                .orElse(JsonObject.EMPTY);
    }

    /// The failure of a request that finds no replica.
    StatusException unavailable() {
        String reason = status().text("state", "waiting", "reason");
        return StatusException.badRequest(this
                + (hasEnded() ? " is terminated" : " is waiting to start: " + (reason.isEmpty() ? "Pending" : reason)));
    }

    @Override
    public String toString() {
        return "container \"%s\" in pod \"%s\"".formatted(name(), Metadata.name(pod));
    }
}
